package letterui

import (
	"cmp"
	"io"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/ui"
)

func (v *pageRequest) showVerify(f *ui.Form) error {
	return v.Show(ui.PageProps{Title: v.T("letter.verify"), Form: f}, verifyBody(v, f, nil))
}

// verifyCode is where a QR code leads: the code in the path, the seal behind it.
func (v *pageRequest) verifyCode() error {
	p := letter.Proof{Code: v.Part("kode"), Source: v.RemoteHost()}
	if token := v.Query("t"); token != "" {
		p.QR, p.Code = token, ""
	}
	return v.answerProof(v.Form(), p)
}

// verify takes a code, the text of a QR code, or a file.
func (v *pageRequest) verify() error {
	f := v.Form()
	p := letter.Proof{Number: f.Trim("number"), Code: f.Trim("code"), QR: f.Trim("qr"), Source: v.RemoteHost()}
	if v.Upload != nil {
		b, err := io.ReadAll(io.LimitReader(v.Upload, web.MaxProof))
		if err != nil {
			return err
		}
		p.File = string(b)
	}
	if p.File != "" {
		p.QR, p.Code, p.Number = "", "", ""
	}
	return v.answerProof(f, p)
}

func (v *pageRequest) answerProof(f *ui.Form, p letter.Proof) error {
	f.Action = "/v"
	verdict, err := v.Letters.Verify(p)
	if err != nil {
		return v.ShowFaults(f, err, v.showVerify)
	}
	return v.Show(ui.PageProps{Title: v.T("letter.verify")}, verifyBody(v, f, &verdict))
}

// proofKind is how a verdict is shown; its words say it too.
func proofKind(result string) string {
	return cmp.Or(map[string]string{letter.Genuine: ui.Good, letter.Unknown: ui.Wait}[result], ui.Bad)
}

// verdictFacts are what is told of a letter: nothing of a person.
func (v *pageRequest) verdictFacts(x letter.Verdict) []ui.Fact {
	var f parts.Facts
	f.Add(v.T("letter.what"), v.Code("letter.kind", string(x.Kind)))
	f.Add(v.T("letter.number"), x.Number)
	f.Add(v.T("letter.date"), v.Day(domain.Day(x.Date)))
	f.Add(v.T("letter.from"), v.BalaiName(x.From))
	f.Add(v.T("letter.to"), caseparts.LetterAddressee(v.PageRequest, x.To))
	f.Add(v.T("letter.code"), x.Code)
	f.Add(v.T("letter.replacedby"), x.Replaced)
	f.Add(v.T("letter.verify.file"), v.WordsIf(x.File, "letter.verify.compared"))
	return f
}
