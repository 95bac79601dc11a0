package clusterui

import (
	"cmp"
	"encoding/json"
	"strings"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/web/ui"
)

// matter is what the address puts to the officers: a sanction against a balai, or else setting the ledger's time
// back. The key of an officer never comes to a node: the page gives out what is to be signed and takes the signature.
func (v *pageRequest) matter() membership.Matter {
	if v.Part("balai") == "" {
		return membership.Matter{Act: membership.SetBack}
	}
	act := cmp.Or(v.Query("putusan"), v.Form().Value("putusan"), membership.Sanctions[0])
	return membership.Matter{Act: act, Code: domain.BalaiCode(v.Part("balai"))}
}

func (v *pageRequest) showVerdict(f *ui.Form) error {
	x, err := v.Admin.VerdictMotion(v.Ctx, v.By, v.matter())
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{
		Title: v.T("verdict." + x.Act),
		Head:  v.T("verdict."+x.Act) + ": " + v.BalaiName(x.Code) + " (" + string(x.Code) + ")",
		Lead:  v.T("verdict." + x.Act + ".more"),
		Form:  f,
	}, verdictBody(v, f, x))
}

func (v *pageRequest) motionFile() error {
	x, err := v.Admin.VerdictMotion(v.Ctx, v.By, v.matter())
	if err != nil {
		return err
	}
	x.Standing = "" // it may change before the officer reads the file
	file, err := json.MarshalIndent(x, "", "  ")
	if err != nil {
		return err
	}
	return v.SendSandboxed("application/json", motionFileName(x), file)
}

func motionFileName(x membership.Motion) string {
	return strings.TrimSuffix(x.Act+"-"+string(x.Code), "-") + ".json"
}

// signMotion hands in a signature. Its page stays while more are needed.
func (v *pageRequest) signMotion() error {
	f, m := v.Form(), v.matter()
	show, page, after := v.showVerdict, "/anggota/"+string(m.Code)+"?putusan="+m.Act, "/anggota"
	if m.Code == "" {
		show, page, after = v.showTime, timePath, timePath
	}
	decision, err := v.Admin.SignVerdict(v.Ctx, v.By, m, f.Trim("code"), f.Trim("signature"))
	if !decision.Done {
		return v.Finish(f, err, show, page, v.T("verdict.taken"))
	}
	return v.Finish(f, err, show, after, v.T("verdict.done"))
}
