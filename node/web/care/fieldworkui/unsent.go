package fieldworkui

import (
	_ "embed"
	"strconv"

	"serasi/node/care/fieldwork"
	"serasi/node/domain"
	"serasi/node/web/ui"
)

const uploadPath = entriesPath + "/unggah"

// Android makes only a shortcut of a page whose manifest lacks PNG icons of these two sizes.
var (
	//go:embed icon-192.png
	smallIconFile []byte
	//go:embed icon-512.png
	largeIconFile []byte
)

func (v *pageRequest) smallIcon() error { return v.SendBytes("image/png", smallIconFile) }
func (v *pageRequest) largeIcon() error { return v.SendBytes("image/png", largeIconFile) }

func (v *pageRequest) reportPhone() error {
	f := v.Form()
	unsent, err := strconv.Atoi(f.Value("unsent"))
	if err != nil {
		unsent = -1 // which the use case refuses, after its access check
	}
	return v.answerScript(v.Fieldwork.Report(v.Ctx, v.By, fieldwork.PhoneReport{Device: f.Value("device"), Unsent: unsent}))
}

func (v *pageRequest) showUpload(f *ui.Form) error {
	if !v.May(domain.AddToCase) {
		return errRole
	}
	return v.Show(ui.PageProps{Title: v.T("fieldapp.file.upload"), Lead: v.T("fieldwork.upload.what"), Form: f}, uploadBody(v, f))
}

func (v *pageRequest) uploadEntries() error {
	f := v.Form()
	if v.Upload == nil {
		return v.ShowFaults(f, domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: "is missing"}), v.showUpload)
	}
	result, err := v.Fieldwork.Upload(v.Ctx, v.By, v.Upload)
	if result.Refused > 0 {
		words := v.T("fieldwork.upload.refused", "refused", result.Refused, "arrived", result.Filed+result.Waiting)
		f.FieldErrors = []domain.FieldError{{Field: "file", Words: words}}
		return v.showUpload(f)
	}
	return v.Finish(f, err, v.showUpload, entriesPath, v.T("fieldwork.upload.done", "filed", result.Filed, "waiting", result.Waiting))
}
