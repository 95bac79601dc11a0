package web

import (
	"regexp"
	"strings"

	"serasi/node/web/ui"
)

// servicesPage is for whoever thinks of coming, and to be put up on the wall.
func (v *visit) servicesPage() error {
	p, err := v.cfg.Directory.Profile(v.ctx, v.by)
	if err != nil {
		return err
	}
	page := ui.PageProps{Title: v.t("public.title", "name", p.Name), Lead: v.t("public.anybody"), Print: true}
	return v.show(page, servicesBody(v, p))
}

var (
	phonePunctuation = strings.NewReplacer(" ", "", "-", "", "(", "", ")", "", ".", "")
	onePhoneNumber   = regexp.MustCompile(`^\+?\d{3,15}$`)
)

// dialAddress is the link to a typed telephone number, or "" if the text is anything but one number.
func dialAddress(phone string) string {
	if number := phonePunctuation.Replace(phone); onePhoneNumber.MatchString(number) {
		return "tel:" + number
	}
	return ""
}

// dialAct is absent where dialAddress is empty.
func dialAct(phone, label string) ui.Act {
	if address := dialAddress(phone); address != "" {
		return ui.GoTo(address, label).Filled()
	}
	return ui.Act{}
}
