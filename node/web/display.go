package web

import (
	"net/http"

	"serasi/node/domain"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

func displayRoutes(r router) {
	r.Open("GET /tampilan", (*PageRequest).lookPage, "getDisplay")
	r.Open("POST /tampilan", (*PageRequest).saveLook, "setDisplay")
}

// displayCookie holds how somebody wants the pages of this balai before they sign
// in: id.auto.100.auto.system.off. After sign-in the account's choice wins, if it has one.
func (s *Site) displayCookie() string { return "tampilan-" + string(s.cfg.Balai) }

// displayOf reads the cookie. What it does not say is as usual, and the language as
// the browser asks.
func (s *Site) displayOf(r *http.Request) domain.Display {
	said := ""
	if c, err := r.Cookie(s.displayCookie()); err == nil {
		said = c.Value
	}
	return withLanguage(domain.ReadDisplay(said), r)
}

// withLanguage is d in a language: its own, else what the browser asks for.
func withLanguage(d domain.Display, r *http.Request) domain.Display {
	d.Lang = i18n.Pick(string(d.Lang), r)
	return d
}

// useDisplay applies the account's display settings, if it has any.
func (v *PageRequest) useDisplay(d domain.Display) {
	if d != (domain.Display{}) {
		v.display = withLanguage(d, v.Request)
		v.Lang = v.display.Lang.WithUnit(v.site.cfg.UnitName)
		v.Ctx = i18n.With(v.Ctx, v.site.books[v.display.Lang])
	}
}

func (v *PageRequest) lookPage() error {
	f := v.Form()
	now := v.display.Parts()
	for i, p := range domain.DisplayParts {
		f.Set(p.Name, now[i])
	}
	f.Set(FieldBack, paths.Local(v.Query("kembali")))
	return v.Show(ui.PageProps{Title: v.T("look.title"), Lead: v.T("look.why")}, lookBody(f))
}

// saveLook takes the whole form, or only a language.
func (v *PageRequest) saveLook() error {
	f := v.Form()
	look := v.display.With(f.Value)
	if v.SignedIn() {
		if err := v.site.cfg.Sessions.KeepDisplay(v.Ctx, v.By, look); err != nil {
			return err
		}
	} else {
		v.KeepCookie(v.site.displayCookie(), look.String(), CookieYear)
	}
	v.Ctx = i18n.With(v.Ctx, v.site.books[look.Lang])
	return v.Done(paths.Local(f.Value(FieldBack)), v.T("look.saved"))
}

// UseLanguage draws this one page in another language. An unknown language changes nothing.
func (v *PageRequest) UseLanguage(lang domain.Language) {
	if v.site.books[lang] != nil {
		look := v.display
		look.Lang = lang
		v.useDisplay(look)
	}
}
