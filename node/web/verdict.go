package web

import (
	"cmp"
	"encoding/json"
	"strings"

	"serasi/node/casework"
	"serasi/node/membership"
	"serasi/node/web/ui"
)

// verdict is what is to be decided against the balai of the path. The key of an
// officer never comes to a node: the page gives out what is to be signed and
// takes the signature.
func (v *visit) verdict() (membership.Motion, error) {
	act := cmp.Or(v.query("putusan"), v.plain().Value("putusan"), membership.Sanctions[0])
	return v.cfg.Console.Motion(v.ctx, v.by, membership.Matter{Act: act, Code: casework.BalaiCode(v.part("balai"))})
}

func (v *visit) verdictPage() error {
	x, err := v.verdict()
	if err != nil {
		return err
	}
	return v.showVerdict(v.plain(), x)
}

func (v *visit) showVerdict(f *ui.Form, x membership.Motion) error {
	return v.show(ui.PageProps{
		Title: v.t("verdict." + x.Act),
		Head:  v.t("verdict."+x.Act) + ": " + balaiWords(x.Code) + " (" + string(x.Code) + ")",
		Lead:  v.t("verdict." + x.Act + ".more"),
		Form:  f,
	}, verdictBody(v, f, x))
}

func (v *visit) verdictFile() error {
	x, err := v.verdict()
	if err != nil {
		return err
	}
	return v.downloadMotion(x)
}

func (v *visit) downloadMotion(x membership.Motion) error {
	file, err := json.MarshalIndent(x, "", "  ")
	if err != nil {
		return err
	}
	return v.download("application/json", motionFileName(x), file)
}

func motionFileName(x membership.Motion) string {
	return strings.TrimSuffix(x.Act+"-"+string(x.Code), "-") + ".json"
}

func (v *visit) judge() error {
	f := v.plain()
	x, err := v.verdict()
	if err != nil {
		return err
	}
	matter := membership.Matter{Act: x.Act, Code: x.Code}
	decision, err := v.cfg.Console.Sign(v.ctx, v.by, matter, f.Trim("code"), f.Trim("signature"))
	if v.markFaults(f, err) {
		return v.showVerdict(f, x)
	}
	if err != nil {
		return err
	}
	if !decision.Done {
		return v.done(nil, "/anggota/"+string(x.Code)+"?putusan="+x.Act, v.t("verdict.taken"))
	}
	return v.done(nil, "/anggota", v.t("verdict.done"))
}
