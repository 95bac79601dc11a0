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

// dialAct calls a typed telephone number. It is absent if the text is anything but one number.
func dialAct(phone, label string) ui.Act {
	if number := phonePunctuation.Replace(phone); onePhoneNumber.MatchString(number) {
		return ui.GoTo("tel:"+number, label).Filled()
	}
	return ui.Act{}
}
