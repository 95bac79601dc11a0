package web

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"net/url"
	"regexp"
	"strings"

	"serasi/node/domain"
	"serasi/node/web/ui"
)

// A form with a text area keeps a draft even if its page does not call DraftForm. The name of such a draft is
// proseDraftPrefix, a digest of the kind of form, and a digest of what the form is about.
const proseDraftPrefix = "isian-"

var (
	idOrNumber = regexp.MustCompile(`[0-9a-f]{32}|\d+`)
	// idOrWord matches the hidden values that say what a form is for. Versions, times and digests change between two visits.
	idOrWord = regexp.MustCompile(`^([0-9a-f]{32}|[a-z-]{1,31})$`)
)

// proseDrafts is the ui.DraftKeeper of a signed-in member of staff.
type proseDrafts struct{ v *PageRequest }

func (v *PageRequest) keepsDrafts() bool {
	return v.SignedIn() && !v.isOpenPage && v.site.cfg.Cases != nil
}

func (k proseDrafts) DraftOf(form ui.ProseForm) ui.ProseDraft {
	v := k.v
	kind := fmt.Sprintf("%s%.4x-", proseDraftPrefix, sha256.Sum256([]byte(idOrNumber.ReplaceAllString(form.Action+" "+form.Box, ""))))
	if sent := form.Value("_draf"); strings.HasPrefix(sent, kind) && v.Request.URL.Path == pathOf(form.Action) {
		return ui.ProseDraft{Name: sent, Case: domain.CaseID(form.Value("_kasus"))} // the form is shown again as it was sent
	}
	draft := ui.ProseDraft{Name: kind + subjectDigest(form), Case: v.caseOfDrafts()}
	if form.Bad() && v.Request.PostForm.Has(form.Box) {
		return draft
	}
	kept, err := v.site.cfg.Cases.Drafts().Begun(v.By, draft.Name, draft.Case)
	v.WarnIf(err, "a draft could not be read")
	draft.Fields = kept.Fields
	return draft
}

func (k proseDrafts) NoteTexts(draft string, texts []ui.TextField) {
	if len(texts) > 0 {
		k.v.site.texts.Store(k.v.formKey(draft), texts)
	}
}

func pathOf(address string) string {
	path, _, _ := strings.Cut(address, "?")
	path, _, _ = strings.Cut(path, "#")
	return path
}

func subjectDigest(form ui.ProseForm) string {
	subject := url.Values{}
	for name := range form.Hidden {
		if !strings.HasPrefix(name, "_") && idOrWord.MatchString(form.Hidden.Get(name)) {
			subject[name] = form.Hidden[name]
		}
	}
	return fmt.Sprintf("%.16x", sha256.Sum256([]byte(form.Action+" "+form.Box+" "+subject.Encode())))
}

// caseOfDrafts is the case whose key seals the drafts of this page. It is empty unless the page has shown that the visitor
// may open the case. An erasure finds the other drafts by the address of their page and by their words.
func (v *PageRequest) caseOfDrafts() domain.CaseID {
	if v.framed != nil && v.framed.Initials == "" {
		return v.framed.Case.ID
	}
	if strings.HasPrefix(v.Request.URL.Path, "/dampingan/") {
		return v.CaseID()
	}
	return ""
}

// droppingProseDraft returns a page that drops the draft of the sent form once that form is done.
func droppingProseDraft(page func(*PageRequest) error) func(*PageRequest) error {
	return func(v *PageRequest) error {
		name, id := v.Request.PostForm.Get("_draf"), domain.CaseID(v.Request.PostForm.Get("_kasus"))
		if err := page(v); err != nil {
			return err
		}
		isDone := (v.led != "" || v.ShownOnce) && !v.isUnfinished
		if isDone && strings.HasPrefix(name, proseDraftPrefix) && v.keepsDrafts() {
			v.WarnIf(v.site.cfg.Cases.Drafts().Drop(cmp.Or(v.lastCommit, v.Ctx), v.By, name, id), "a draft could not be dropped")
		}
		return nil
	}
}
