package assessmentui

import (
	"net/url"

	"serasi/node/domain/forms"
	"serasi/node/web"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// showLibrary shows the forms this balai works with, and takes new versions.
func (v *pageRequest) showLibrary(form *ui.Form) error { return v.showLibraryWith(form, nil) }

func (v *pageRequest) showLibraryWith(form *ui.Form, preview *forms.Preview) error {
	list, err := v.Forms.Library(v.Ctx, v.By)
	return v.Present(err, ui.PageProps{Title: v.T("form.library"), Form: form}, libraryBody(v, form, list, preview))
}

// previewForm shows what a version would change. Nothing is kept by it.
func (v *pageRequest) previewForm(form *ui.Form, def forms.Form) error {
	p, err := v.Forms.Preview(v.Ctx, v.By, def)
	if err != nil {
		return v.ShowFaults(form, err, v.showLibrary)
	}
	return v.showLibraryWith(form, &p)
}

func (v *pageRequest) putForm() error {
	form := v.Form()
	def, err := forms.Read([]byte(form.Value("json")))
	def.Version = 0 // the node numbers it
	if err == nil && form.Value("lihat") != "" {
		return v.previewForm(form, def)
	}
	if err == nil {
		def, err = v.Forms.PutForm(v.Ctx, v.By, def)
	}
	return v.Finish(form, err, v.showLibrary, "/formulir", v.T("form.put", "form", string(def.Ref())))
}

// downloadForm sends the JSON of a form, to be changed and put back.
func (v *pageRequest) downloadForm() error {
	list, err := v.Forms.Library(v.Ctx, v.By)
	if err != nil {
		return err
	}
	version, err := url.PathUnescape(v.Part("version"))
	if err != nil {
		return web.ErrNoPage
	}
	for _, f := range list {
		if string(f.Ref()) == v.Part("code")+"/"+version {
			return v.sendJSON(f, f.Code+".json")
		}
	}
	return web.ErrNoPage
}

func (v *pageRequest) formsState() (ui.Setting, error) {
	all, err := v.Forms.Library(v.Ctx, v.By)
	own := sliceutil.Count(all, forms.Form.IsOwn)
	return ui.Setting{State: v.T("settings.forms", "national", len(all)-own, "own", own)}, err
}
