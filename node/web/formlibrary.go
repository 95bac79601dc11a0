package web

import (
	"net/url"

	"serasi/node/casework/forms"
	"serasi/node/web/ui"
)

// showLibrary shows the forms this balai works with, and takes new versions.
func (v *visit) showLibrary(form *ui.Form) error { return v.showLibraryWith(form, nil) }

func (v *visit) showLibraryWith(form *ui.Form, preview *forms.Preview) error {
	list, err := v.cfg.Forms.Library(v.ctx, v.by)
	return v.present(err, ui.PageProps{Title: v.t("form.library"), Form: form}, libraryBody(v, form, list, preview))
}

// previewForm shows what a version would change. Nothing is kept by it.
func (v *visit) previewForm(form *ui.Form, def forms.Form) error {
	p, err := v.cfg.Forms.Preview(v.ctx, v.by, def)
	if err != nil {
		return v.showFaults(form, err, v.showLibrary)
	}
	return v.showLibraryWith(form, &p)
}

func (v *visit) putForm() error {
	form := v.plain()
	def, err := forms.Read([]byte(form.Value("json")))
	def.Version = 0 // the node numbers it
	if err == nil && form.Value("lihat") != "" {
		return v.previewForm(form, def)
	}
	if err == nil {
		def, err = v.cfg.Forms.PutForm(v.ctx, v.by, def)
	}
	return v.finish(form, err, v.showLibrary, "/formulir", v.t("form.put", "form", string(def.Ref())))
}

// downloadForm sends the JSON of a form, to be changed and put back.
func (v *visit) downloadForm() error {
	list, err := v.cfg.Forms.Library(v.ctx, v.by)
	if err != nil {
		return err
	}
	version, err := url.PathUnescape(v.part("version"))
	if err != nil {
		return errNoPage
	}
	for _, f := range list {
		if string(f.Ref()) == v.part("code")+"/"+version {
			return v.sendJSON(f, f.Code+".json")
		}
	}
	return errNoPage
}
