package web

import (
	"encoding/base64"
	"encoding/json"
	"net/http"
	"strconv"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/idempotency"
)

// A draft that the node could not take waits in the browser, encrypted with a key that only its author's pages have.
// The next page of that author sends it. The script is assets/page/ondemand/sealeddrafts.js.

// fieldDraftAge says how many milliseconds ago such a draft was typed. It is an age because the browser's clock may be wrong.
const fieldDraftAge = "_umur"

// draftKey is the visitor's key for AES-128 in base64, or "" if there is none.
func (v *PageRequest) draftKey() string {
	if v.site.cfg.Secret == nil {
		return ""
	}
	key, err := v.site.cfg.Secret("drafts in the browser 1 "+string(v.By.User), 16)
	v.WarnIf(err, "the key for drafts in the browser could not be derived")
	return base64.RawStdEncoding.EncodeToString(key)
}

// A lateDraftReceipt tells the author where the text is now.
type lateDraftReceipt struct {
	Words string `json:"words"`
	Link  string `json:"link"`
	Path  string `json:"path"`
	Form  string `json:"form"` // the name under which it was saved
}

// saveLateDraft answers with a lateDraftReceipt, or with no content if the form was sent after all.
func (v *PageRequest) saveLateDraft() error {
	sent := v.Request.PostForm
	late, err := draftOf(sent, "/")
	if err != nil {
		return err
	}
	age, err := strconv.ParseUint(sent.Get(fieldDraftAge), 10, 40) // more bits would overflow a Duration
	if err != nil {
		return domain.JoinFieldErrors(domain.FieldError{Field: fieldDraftAge, Words: "is not a whole number"})
	}
	outcome, isKnown, err := v.site.cfg.Once.Known(v.By.User, "form "+sent.Get(FieldNumber))
	if err != nil {
		return err
	}
	if isKnown && outcome.State == idempotency.Done {
		v.Response.WriteHeader(http.StatusNoContent)
		return nil
	}
	late.At = v.Now().Add(-time.Duration(age) * time.Millisecond)
	late.Form, late.Case, err = v.site.cfg.Cases.Drafts().PlaceOfLate(v.Ctx, v.By, late)
	if err != nil {
		return err
	}
	if err := v.saveWithHealths(late); err != nil {
		return err
	}
	receipt, err := json.Marshal(lateDraftReceipt{
		Words: v.T("draft.late"), Link: v.T("draft.late.open"), Path: DraftPath(late.Form, late.Case), Form: late.Form,
	})
	if err != nil {
		return err
	}
	return v.SendBytes("application/json", receipt)
}
