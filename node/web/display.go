package web

import (
	"net/http"

	"serasi/node/casework"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) displayRoutes() {
	s.open("GET /tampilan", (*visit).lookPage, "getDisplay")
	s.open("POST /tampilan", (*visit).saveLook, "setDisplay")
}

// sharedDisplayCookie was the name of the cookie below at every balai once; it is still
// read.
const sharedDisplayCookie = "tampilan"

// displayCookie holds how somebody wants the pages of this balai before they sign
// in: id.auto.100.auto.system.off. After sign-in the account's choice wins, if it has one.
func (s *Site) displayCookie() string { return sharedDisplayCookie + "-" + string(s.cfg.Balai) }

// displayOf reads the cookie. What it does not say is as usual, and the language as
// the browser asks.
func (s *Site) displayOf(r *http.Request) casework.Display {
	said := ""
	for _, name := range []string{sharedDisplayCookie, s.displayCookie()} {
		if c, err := r.Cookie(name); err == nil {
			said = c.Value
		}
	}
	return withLanguage(casework.ReadDisplay(said), r)
}

// withLanguage is d in a language: its own, else what the browser asks for.
func withLanguage(d casework.Display, r *http.Request) casework.Display {
	d.Lang = words.Pick(string(d.Lang), r)
	return d
}

// useDisplay applies the account's display settings, if it has any.
func (v *visit) useDisplay(d casework.Display) {
	if d != (casework.Display{}) {
		v.display = withLanguage(d, v.r)
		v.ctx = words.With(v.ctx, v.books[v.display.Lang])
	}
}

func (v *visit) lookPage() error {
	f := v.plain()
	now := v.display.Parts()
	for i, p := range casework.DisplayParts {
		f.Set(p.Name, now[i])
	}
	f.Set(fieldBack, localPath(v.query("kembali")))
	return v.show(ui.PageProps{Title: v.t("look.title"), Lead: v.t("look.why")}, lookBody(f))
}

// saveLook takes the whole form, or only a language.
func (v *visit) saveLook() error {
	f := v.plain()
	look := v.display.With(f.Value)
	if v.signedIn() {
		if err := v.cfg.Sessions.KeepDisplay(v.ctx, v.by, look); err != nil {
			return err
		}
	} else {
		v.keepCookie(v.displayCookie(), look.String(), year)
	}
	v.ctx = words.With(v.ctx, v.books[look.Lang])
	return v.done(nil, localPath(f.Value(fieldBack)), v.t("look.saved"))
}

// useLanguage draws this one page in another language. An unknown language changes nothing.
func (v *visit) useLanguage(lang casework.Language) {
	if v.books[lang] != nil {
		look := v.display
		look.Lang = lang
		v.useDisplay(look)
	}
}
