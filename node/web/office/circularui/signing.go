package circularui

import (
	"encoding/json"
	"errors"
	"io"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/input/textfile"
	"serasi/node/office/circular"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

const (
	newPath  = path + "/baru"
	signPath = path + "/tandatangan"

	paperName   = "edaran.json"
	signCommand = "serasi officer sign " + paperName + " --out ttd.json"
)

// signingPages are for the IT admin, who carries papers between node and officer. A program makes the paper itself.
func signingPages(r web.Router[*pageRequest]) {
	r.Page("GET "+newPath, func(v *pageRequest) error { return v.showNew(v.Form()) }, "signCircular", domain.ManageNode)
	r.Page("POST "+newPath, (*pageRequest).propose, "signCircular", domain.ManageNode)
	r.Page("GET "+signPath, func(v *pageRequest) error { return v.showHandIn(v.Form()) }, "signCircular", domain.ManageNode)
	r.Page("POST "+signPath, (*pageRequest).handIn, "signCircular", domain.ManageNode)
}

func (v *pageRequest) showNew(f *ui.Form) error {
	all, err := v.Circulars.ToSign(v.Ctx, v.By)
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("circular.new"), Lead: v.T("circular.new.about", "n", all.Council.K), Form: f},
		newBody(v.PageRequest, f))
}

// placeFaults puts what is wrong inside the file at its field, each with its place and the values that would do.
func (v *pageRequest) placeFaults(f *ui.Form, err error) {
	for i, fault := range domain.SayFieldErrors(v.Lang, err) {
		where := fault.Field
		if where == "kind" || where == "title" || where == "file" {
			continue
		}
		if rest, ofTable := strings.CutPrefix(where, "line "); ofTable {
			row, column, _ := strings.Cut(rest, " ")
			where = i18n.Dotted(v.T("import.row.no", "row", row), column)
		}
		f.FieldErrors[i].Field, f.FieldErrors[i].Words = "file", where+": "+fault.Words
	}
}

func (v *pageRequest) propose() error {
	f := v.Form()
	file, err := v.sent(circular.MaxFile + 1)
	if err != nil {
		return err
	}
	p, err := v.Circulars.Propose(v.Ctx, v.By, f.Value("kind"), f.Trim("title"), file)
	if err != nil {
		return v.ShowFaults(f, err, func(f *ui.Form) error {
			v.placeFaults(f, err)
			return v.showNew(f)
		})
	}
	return sendPaper(v.PageRequest, p)
}

func sendPaper(v *web.PageRequest, p circular.Paper) error {
	text, err := json.MarshalIndent(p, "", "  ")
	if err != nil {
		return err
	}
	return v.SendFile(paperName, "application/json", text)
}

func (v *pageRequest) showHandIn(f *ui.Form) error {
	if _, err := v.Circulars.ToSign(v.Ctx, v.By); err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("circular.hand"), Lead: v.T("circular.hand.about"), Form: f}, handInBody(v.PageRequest, f))
}

var errUnsigned = domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: "is not a circular that an officer has signed"})

func (v *pageRequest) handIn() error {
	f := v.Form()
	text, err := v.sent(circular.MaxPaper)
	if err != nil {
		return err
	}
	text, err = textfile.Decode(text)
	if err != nil {
		return v.ShowFaults(f, domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: err.Error()}), v.showHandIn)
	}
	var p circular.Paper
	if json.Unmarshal(text, &p) != nil || p.Approval == nil {
		return v.ShowFaults(f, errUnsigned, v.showHandIn)
	}
	c, err := v.Circulars.Sign(v.Ctx, v.By, circular.CircularSignature{Text: p.Text, Approval: *p.Approval, File: p.File})
	if errors.Is(err, domain.Invalid) { // all its parts are in the one field
		err = errUnsigned
	}
	told := v.T("verdict.taken")
	if !lacksSignatures(c) {
		told = v.T("circular.hand.done")
	}
	return v.Finish(f, err, v.showHandIn, path+"/"+c.ID, told)
}

// sent returns the beginning of the form's file, or nothing.
func (v *pageRequest) sent(most int64) ([]byte, error) {
	if file := v.SentFile(); file != nil {
		return io.ReadAll(io.LimitReader(file, most))
	}
	return nil, nil
}

func kindOptions(v *web.PageRequest) (options []ui.Option) {
	for _, kind := range circular.Kinds {
		options = append(options, ui.Option{Value: kind, Label: v.T("circular.new.kind." + kind), Hint: v.T("circular.new.file." + kind)})
	}
	return options
}
