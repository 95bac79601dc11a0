package web

import (
	"cmp"
	"io"

	"serasi/node/casework"
	"serasi/node/letter"
	"serasi/node/web/ui"
)

// maxProof bounds the file of a letter that somebody wants checked, in bytes.
const maxProof = 500_000

func (v *visit) showVerify(f *ui.Form) error {
	return v.show(ui.PageProps{Title: v.t("letter.verify"), Form: f}, verifyBody(v, f, nil))
}

// verifyCode is where a QR code leads: the code in the path, the seal behind it.
func (v *visit) verifyCode() error {
	p := letter.Proof{Code: v.part("kode"), Source: v.source()}
	if token := v.query("t"); token != "" {
		p.QR, p.Code = token, ""
	}
	return v.answerProof(v.plain(), p)
}

// verify takes a code, the text of a QR code, or a file.
func (v *visit) verify() error {
	f := v.plain()
	p := letter.Proof{Number: f.Trim("number"), Code: f.Trim("code"), QR: f.Trim("qr"), Source: v.source()}
	if v.sent != nil {
		b, err := io.ReadAll(io.LimitReader(v.sent, maxProof))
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

func (v *visit) answerProof(f *ui.Form, p letter.Proof) error {
	f.Action = "/v"
	verdict, err := v.cfg.Letters.Verify(p)
	if err != nil {
		return v.showFaults(f, err, v.showVerify)
	}
	return v.show(ui.PageProps{Title: v.t("letter.verify")}, verifyBody(v, f, &verdict))
}

// proofKind is how a verdict is shown; its words say it too.
func proofKind(result string) string {
	return cmp.Or(map[string]string{letter.Genuine: ui.Good, letter.Unknown: ui.Wait}[result], ui.Bad)
}

// verdictFacts are what is told of a letter: nothing of a person.
func (v *visit) verdictFacts(x letter.Verdict) []ui.Fact {
	var f facts
	f.add(v.t("letter.what"), v.code("letter.kind", string(x.Kind)))
	f.add(v.t("letter.number"), x.Number)
	f.add(v.t("letter.date"), v.day(casework.Day(x.Date)))
	f.add(v.t("letter.from"), string(x.From))
	f.add(v.t("letter.to"), v.letterAddressee(x.To))
	f.add(v.t("letter.code"), x.Code)
	f.add(v.t("letter.replacedby"), x.Replaced)
	f.add(v.t("letter.verify.file"), v.wordsIf(x.File, "letter.verify.compared"))
	return f
}
