package directoryui

import (
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/timezone"
	"serasi/node/referrals/directory"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

func (v *pageRequest) identityPage() error {
	p, err := v.Directory.Profile(v.Ctx, v.By)
	if err != nil {
		return err
	}
	f := v.Form()
	f.Set("sentra", strconv.Itoa(p.Sentra))
	f.Set("zone", sameZone)
	if p.Name != p.ListedName() && p.Name != string(p.Code) {
		f.Set("name", p.Name)
	}
	if p.Sentra == 0 {
		f.Set("region", domain.Place(p.Region))
	}
	return v.showIdentity(f)
}

func (v *pageRequest) showIdentity(f *ui.Form) error {
	p, err := v.Directory.Profile(v.Ctx, v.By)
	if err != nil {
		return err
	}
	units := []ui.Option{{Value: "0", Label: v.T("identity.unlisted")}}
	for _, s := range directory.Sentras() {
		units = append(units, ui.Option{Value: strconv.Itoa(s.No), Label: i18n.Dotted(s.Name, directory.ShortTown(s.Location))})
	}
	return v.Show(ui.PageProps{Title: v.T("identity.title"), Lead: v.T("identity.lead"), Form: f}, identityBody(v, f, units, p))
}

const sameZone = "tetap"

// zoneOptions begin with sameZone, because a zone that is sent counts as checked against the region.
func (v *pageRequest) zoneOptions(p directory.Profile) []ui.Option {
	options := []ui.Option{{Value: sameZone, Label: v.T("identity.zone.same", "zone", p.Zone)}}
	for _, zone := range timezone.Names {
		options = append(options, ui.Option{Value: zone, Label: zone})
	}
	return options
}

func (v *pageRequest) zoneWarning(p directory.Profile) string {
	return v.T("identity.zone.differs", "name", p.Name, "expected", p.ExpectedZone(), "zone", p.Zone)
}

func (v *pageRequest) saveIdentity() error {
	f := v.Form()
	id := directory.BalaiIdentity{Name: f.Trim("name"), Region: f.Trim("region")}
	if zone := f.Value("zone"); zone != sameZone {
		id.Zone = zone
	}
	id.Sentra, _ = strconv.Atoi(f.Value("sentra")) // anything else chooses no unit
	p, err := v.Directory.Identify(v.Ctx, v.By, id)
	next, saved := "/direktori/balai", v.T("identity.saved", "name", p.Name)
	switch {
	case p.ExpectedZone() != "":
		next, saved = "/direktori/nama", i18n.Sentences(saved, v.zoneWarning(p))
	case id.Zone != "":
		saved = i18n.Sentences(saved, v.T("identity.zone.saved", "zone", p.Zone))
	}
	return v.Finish(f, err, v.showIdentity, next, saved)
}
