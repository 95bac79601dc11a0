package web

import (
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/web/ui"
)

// A driverSheet is what somebody needs who drives a person to another balai. Paper gets lost
// on a journey, so it has no reason, diagnosis, NIK or home address.
type driverSheet struct {
	handoff                      casework.HandoffID
	alert                        string
	passenger, destination, home facts
}

// needsDriver reports whether somebody of this balai is expected at the other one.
func needsDriver(h referral.Handoff) bool {
	return h.Box == referral.Out && h.Case != "" && h.Summary != nil &&
		slices.Contains([]string{"accepted", "departed", "in-service"}, h.Stage)
}

func (v *visit) driverPage() error {
	h, err := v.cfg.Handoffs.Get(v.ctx, v.by, casework.HandoffID(v.part("id")))
	if err != nil {
		return err
	}
	if !needsDriver(h) {
		return v.done(nil, "/rujukan/"+string(h.ID), v.t("driver.notnow"))
	}
	seen, err := v.cfg.Cases.Passenger(v.ctx, v.by, h.Case)
	if err != nil {
		return err
	}
	all, err := v.cfg.Directory.All(v.ctx, v.by)
	if err != nil {
		return err
	}
	sheet := driverSheet{handoff: h.ID}
	if !seen.Released { // any free text may tell a secret
		sheet.alert = v.t("driver.ask")
	} else {
		sheet.alert = strings.TrimSpace(v.driverAdvice(h.Summary.Dangers) + " " + seen.Alert)
		sheet.passenger.add(v.t("driver.name"), joinNonEmpty(seen.Name, v.sexAndBand(*h.Summary)))
		sheet.passenger.prose(v.t("f7.journey"), h.Summary.Journey)
		sheet.passenger.prose(v.t("f8.belongings"), departureRecord(h)["belongings"])
	}
	sheet.passenger.add(v.t("f7.number"), seen.Number)

	to := balaiIn(all, h.To)
	sheet.destination.add(v.t("refer.to"), to.Profile.Name)
	sheet.destination.add(v.t("directory.address"), joinNonEmpty(to.Profile.Address, to.Location))
	sheet.destination.add(v.t("directory.phone"), to.Profile.Phone)
	sheet.destination.add(v.t("directory.opening"), to.Profile.Opening)
	if h.Kind == referral.Transfer {
		sheet.destination.at(v.t("driver.until"), h.Deadline)
	}
	sheet.home.add(v.t("driver.from"), v.cfg.Name)
	sheet.home.add(v.t("directory.phone"), balaiIn(all, h.From).Profile.Phone)
	sheet.home.add(v.t("f7.contact"), h.Summary.Contact)
	return v.show(ui.PageProps{Title: v.t("driver.title"), Lead: v.t("driver.lead"), Print: true}, driverBody(sheet))
}
