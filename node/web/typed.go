package web

import (
	"errors"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/web/ui"
)

// Whatever an act is refused for, what was typed comes back to whoever typed it:
// the page that says no shows it, ready to copy, and the draft stays theirs to open.

// written is one text as its form called it.
type written struct{ label, text string }

// idIn is what sets the draft of one thing apart from that of another.
var idIn = regexp.MustCompile(`[0-9a-f]{32}|-\d{4}-\d{2}`)

// formKey names the form of a draft, whatever it is about, in the visitor's language.
func (v *PageRequest) formKey(draft string) string {
	if draft == "" {
		_, draft, _ = strings.Cut(v.route, " ")
	}
	return string(v.Lang.Base()) + " " + idIn.ReplaceAllString(draft, "")
}

// rememberTextLabels notes what a form calls its fields for text, so that an error page
// can label what was typed.
func (v *PageRequest) rememberTextLabels(f *ui.Form) {
	if f != nil && len(f.Texts()) > 0 {
		v.site.texts.Store(v.formKey(f.Draft), f.Texts())
	}
}

// secret are fields that no page shows again.
var secret = []string{"password", "again", "old", "colleague-password", "code", "first", "link"}

// writtenIn are the texts among sent fields. If nobody saw their form since the node
// was started, they are those that look like text, the longest first.
func (v *PageRequest) writtenIn(draft string, fields map[string][]string) (out []written) {
	known, found := v.site.texts.Load(v.formKey(draft))
	if found {
		for _, f := range known.([]ui.TextField) {
			if text := strings.TrimSpace(strings.Join(fields[f.Name], "\n")); text != "" && !slices.Contains(secret, f.Name) {
				out = append(out, written{f.Label, text})
			}
		}
		return out
	}
	for name, values := range fields {
		text := strings.TrimSpace(strings.Join(values, "\n"))
		if strings.ContainsAny(text, " \n") && !strings.HasPrefix(name, "_") && !slices.Contains(secret, name) {
			out = append(out, written{"", text})
		}
	}
	slices.SortFunc(out, func(a, b written) int { return len(b.text) - len(a.text) })
	return out
}

// typed are the texts that came with this request.
func (v *PageRequest) typed() []written {
	if v.Request.Method != http.MethodPost || !v.SignedIn() || repeatable[v.route] {
		return nil
	}
	return v.writtenIn(v.Request.PostForm.Get("_draf"), v.Request.PostForm)
}

// keepRefused keeps a refused form as its writer's draft and returns its page, or ""
// if there is none.
func (v *PageRequest) keepRefused(why error) string {
	sent := v.Request.PostForm
	if sent.Get("_draf") == "" || !v.SignedIn() || repeatable[v.route] {
		return ""
	}
	if errors.Is(why, domain.Conflict) {
		sent.Del("_versi") // the writer has seen both texts and may now overwrite the newer one
	}
	if err := v.KeepDraft(sent, v.back()); err != nil {
		return ""
	}
	return DraftPath(sent.Get("_draf"), domain.CaseID(sent.Get("_kasus")))
}
