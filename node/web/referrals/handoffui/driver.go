package handoffui

import (
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

// A driverSheet is what somebody needs who drives a person to another balai. Paper gets lost
// on a journey, so it has no reason, diagnosis, NIK or home address.
type driverSheet struct {
	handoff                      domain.HandoffID
	alert                        string
	passenger, destination, home parts.Facts
}

// needsDriver reports whether somebody of this balai is expected at the other one.
func needsDriver(h referral.Handoff) bool {
	return h.Box == referral.Out && h.Case != "" && h.Summary != nil &&
		slices.Contains([]string{"accepted", "departed", "in-service"}, h.Stage)
}

func (v *pageRequest) driverPage() error {
	h, err := v.Handoffs.Get(v.Ctx, v.By, domain.HandoffID(v.Part("id")))
	if err != nil {
		return err
	}
	if !needsDriver(h) {
		return v.Done("/rujukan/"+string(h.ID), v.T("driver.notnow"))
	}
	seen, err := v.Cases.Passenger(v.Ctx, v.By, h.Case)
	if err != nil {
		return err
	}
	all, err := v.Directory.All(v.Ctx, v.By)
	if err != nil {
		return err
	}
	sheet := driverSheet{handoff: h.ID}
	page := ui.PageProps{Title: v.T("driver.title"), Lead: v.T("driver.lead"), Print: true, About: seen.Number}
	if !seen.Released { // any free text may tell a secret
		sheet.alert = v.T("driver.ask")
	} else {
		page.About = i18n.Dotted(seen.Name, seen.Number)
		sheet.alert = strings.TrimSpace(v.driverAdvice(h.Summary.Dangers) + " " + seen.Alert)
		sheet.passenger.Add(v.T("driver.name"), format.JoinNonEmpty(seen.Name, v.sexAndBand(*h.Summary)))
		sheet.passenger.Prose(v.T("f7.journey"), h.Summary.Journey)
		sheet.passenger.Prose(v.T("f8.belongings"), departureRecord(h)["belongings"])
	}
	sheet.passenger.Add(v.T("f7.number"), seen.Number)

	to := balaiIn(all, h.To)
	sheet.destination.Add(v.T("refer.to"), to.Profile.Name)
	sheet.destination.Add(v.T("directory.address"), format.JoinNonEmpty(to.Profile.Address, to.Location))
	sheet.destination.Add(v.T("directory.phone"), to.Profile.Phone)
	sheet.destination.Add(v.T("directory.opening"), to.Profile.Opening)
	if h.Kind == referral.Transfer {
		sheet.destination.At(v.T("driver.until"), h.Deadline)
	}
	sheet.home.Add(v.T("driver.from"), v.SiteName)
	sheet.home.Add(v.T("directory.phone"), balaiIn(all, h.From).Profile.Phone)
	sheet.home.Add(v.T("f7.contact"), h.Summary.Contact)
	return v.Show(page, driverBody(sheet))
}
