package frontdeskui

import (
	"cmp"
	"crypto/rand"
	"encoding/hex"
	"net/url"
	"strings"

	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// Each visitor's registration has its own draft, so that nobody's answers get into the form of the next visitor.
// Its name is intakeDraft and a random id, or the visitor's ticket. Release 1.0 stored one draft under intakeDraft alone.
const intakeDraft = "daftar"

// draftParameter holds the id of a draft in the address of the counter and of the full form.
const draftParameter = "draf"

// sharedDraftID stands in an address for the draft of release 1.0.
const sharedDraftID = "lama"

func isIntakeDraft(name string) bool {
	return name == intakeDraft || strings.HasPrefix(name, intakeDraft+" ")
}

// intakeDraftName names the draft that this request goes on with, or a new one.
func (v *pageRequest) intakeDraftName() string {
	if id := v.intakeTicket(); id != "" {
		return intakeDraft + " " + strings.ToLower(string(id)) // the name of a draft has no capitals
	}
	if id := v.Query(draftParameter); domain.IsID(id) {
		return intakeDraft + " " + id
	}
	if v.Query(draftParameter) == sharedDraftID {
		return intakeDraft
	}
	if sent := v.Form().Value("_draf"); isIntakeDraft(sent) {
		return sent
	}
	var id [16]byte
	_, _ = rand.Read(id[:]) // never fails
	return intakeDraft + " " + hex.EncodeToString(id[:])
}

// draftQuery is what an address needs to open the draft of a form.
func draftQuery(form *ui.Form) url.Values {
	if form.Draft == intakeDraft {
		return url.Values{draftParameter: {sharedDraftID}}
	}
	id := strings.TrimPrefix(form.Draft, intakeDraft+" ")
	if !domain.IsID(id) {
		return url.Values{}
	}
	return url.Values{draftParameter: {id}}
}

// unfinishedIntakes lead to the reader's drafts of registrations. They show only initials, because visitors see the screen.
func (v *pageRequest) unfinishedIntakes(but string) (links []ui.NavItem, err error) {
	mine, err := v.Cases.Drafts().OutsideCases(v.By, intakeDraft, "name")
	if err != nil {
		return nil, err
	}
	for _, d := range mine {
		if !isIntakeDraft(d.Form) || d.Form == but {
			continue
		}
		name := domain.IdentityDetail{Kind: domain.DetailName, Value: url.Values(d.Fields).Get("name")}
		who := v.T("counter.drafts.unnamed")
		if strings.TrimSpace(name.Value) != "" {
			who = cmp.Or(domain.Person{Claims: []domain.IdentityDetail{name}}.Initials(), who)
		}
		links = append(links, ui.NavItem{Href: web.DraftPath(d.Form, ""), Label: i18n.Dotted(who, i18n.Time(v.Ctx, d.At))})
	}
	return links, nil
}

// restoreSeat puts back where the visitor of a draft is to wait. PageRequest.DraftForm leaves such hidden fields out.
func (v *pageRequest) restoreSeat(form *ui.Form) error {
	d, err := v.Cases.Drafts().Begun(v.By, form.Draft, "")
	if err != nil {
		return err
	}
	for _, name := range []string{fieldDesk, fieldDisabled} {
		form.Set(name, url.Values(d.Fields).Get(name))
	}
	return nil
}
