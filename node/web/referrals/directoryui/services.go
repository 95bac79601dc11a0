package directoryui

import "serasi/node/web/ui"

// servicesPage is for whoever thinks of coming, and to be put up on the wall.
func (v *pageRequest) servicesPage() error {
	p, err := v.Directory.Profile(v.Ctx, v.By)
	if err != nil {
		return err
	}
	page := ui.PageProps{Title: v.T("public.title", "name", p.Name), Lead: v.T("public.anybody"), Print: true}
	return v.Show(page, servicesBody(v, p))
}
