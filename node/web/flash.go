package web

import (
	"net/http"
	"strings"
)

const flashKey = "flash"

// Flash keeps a notice for the next page that the visitor sees.
func (v *PageRequest) Flash(told string) {
	if told != "" {
		v.keepFlash(told + v.savedMark())
	}
}

// flashWithOutcome is Flash just before a redirect. The notice shares one commit with the outcome of the form.
func (v *PageRequest) flashWithOutcome(told string) {
	if v.lastCommit == nil {
		v.Flash(told)
		return
	}
	if told != "" && v.cookie != "" && !inBackground(v.Request) {
		v.WarnIf(v.site.cfg.Sessions.PutInBatch(v.lastCommit, v.cookie, flashKey, told+v.savedMark()), "a notice could not be kept")
	}
}

func (v *PageRequest) keepFlash(notice string) {
	if v.cookie != "" && !inBackground(v.Request) {
		v.WarnIf(v.site.cfg.Sessions.Put(v.Ctx, v.cookie, flashKey, notice), "a notice could not be kept")
	}
}

// AddToFlash appends a sentence to the notice that a form has left.
func AddToFlash(v *PageRequest, told string) {
	earlier, mark, _ := strings.Cut(v.takeFlash(), savedSeparator)
	v.keepFlash(strings.TrimSpace(earlier+" "+told) + savedSeparator + mark)
}

// takeFlash returns the notice for the top of this page. It may end with a savedMark.
func (v *PageRequest) takeFlash() string {
	if inBackground(v.Request) {
		return ""
	}
	told, err := v.site.cfg.Sessions.Pop(v.Ctx, v.cookie, flashKey)
	switch {
	case err == nil && told != "":
		return told
	case v.session.Enrol && v.Request.Method == http.MethodGet: // a POST may just have finished it
		return v.T("factor.must")
	case v.session.PasswordExpired:
		return v.T("account.password.expired")
	}
	return ""
}

// inBackground reports whether nobody will see the answer: a script, an event stream, a picture or a
// prefetch asks. It goes by Accept, because browsers send no Sec-Fetch-Dest over plain HTTP.
func inBackground(r *http.Request) bool {
	h := r.Header
	accept := h.Get("Accept")
	return accept != "" && !strings.Contains(accept, "text/html") ||
		r.Method == http.MethodHead ||
		strings.Contains(h.Get("Sec-Purpose")+h.Get("Purpose"), "prefetch")
}
