package directoryui

import (
	"strconv"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

func (v *visit) identityPage() error {
	p, err := v.directory.Profile(v.Ctx, v.By)
	if err != nil {
		return err
	}
	f := v.Form()
	f.Set("sentra", strconv.Itoa(p.Sentra))
	if p.Name != p.ListedName() && p.Name != string(p.Code) {
		f.Set("name", p.Name)
	}
	if p.Sentra == 0 {
		f.Set("region", domain.Place(p.Region))
	}
	return v.showIdentity(f)
}

func (v *visit) showIdentity(f *ui.Form) error {
	units := []ui.Option{{Value: "0", Label: v.T("identity.unlisted")}}
	for _, s := range directory.Sentras() {
		units = append(units, ui.Option{Value: strconv.Itoa(s.No), Label: i18n.Dotted(s.Name, directory.ShortTown(s.Location))})
	}
	return v.Show(ui.PageProps{Title: v.T("identity.title"), Lead: v.T("identity.lead"), Form: f}, identityBody(v, f, units))
}

func (v *visit) saveIdentity() error {
	f := v.Form()
	id := directory.BalaiIdentity{Name: f.Trim("name"), Region: f.Trim("region")}
	id.Sentra, _ = strconv.Atoi(f.Value("sentra")) // anything else chooses no unit
	p, err := v.directory.Identify(v.Ctx, v.By, id)
	return v.Finish(f, err, v.showIdentity, "/direktori/balai", v.T("identity.saved", "name", p.Name))
}
