package publicrequestui

import (
	"cmp"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/access"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

func (v *pageRequest) showPublicPort(f *ui.Form) error {
	port, err1 := v.Requests.PublicPort(v.Ctx, v.By)
	hours, err2 := v.Requests.Hours(v.Ctx, v.By)
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	f.Set("times", strings.Join(hours.Times, " "))
	f.Set("places", strconv.Itoa(hours.Places))
	page := ui.PageProps{Title: v.T("requests.port"), Lead: v.T("requests.port.lead"), Form: f}
	return v.Show(page, publicPortBody(v, f, port))
}

func (v *pageRequest) portSwitchAct(port publicrequest.PublicPort) ui.Act {
	switch {
	case !v.May(access.OpenPublicPort), !port.On && !port.Configured:
		return ui.Act{}
	case port.On:
		return ui.PostTo(v.Request.URL.Path, v.T("requests.port.close"), "port", "off")
	}
	return ui.PostTo(v.Request.URL.Path, v.T("requests.port.open"), "port", "on").Filled()
}

func (v *pageRequest) savePublicPort() (err error) {
	f := v.Form()
	if f.Values.Has("port") {
		_, err = v.Requests.SwitchPort(v.Ctx, v.By, f.Value("port") == "on")
	} else if f.Values.Has("words") { // an empty field is a fault, and no withdrawal
		_, err = v.Requests.AcceptRisk(v.Ctx, v.By, cmp.Or(f.Trim("words"), "?"))
	} else if f.Values.Has("withdraw") {
		_, err = v.Requests.AcceptRisk(v.Ctx, v.By, "")
	} else {
		var hours publicrequest.BookingHours
		hours.Places, _ = strconv.Atoi(f.Trim("places")) // SetHours refuses 0
		for clock := range strings.FieldsSeq(strings.ReplaceAll(f.Value("times"), ",", " ")) {
			hours.Times = append(hours.Times, parts.TypedTimeOfDay(clock))
		}
		if asked, err := v.askBeforeRemovingHours(f, hours); asked || err != nil {
			return err
		}
		hours.CallOff = f.Value(careparts.FieldAnyway) != "" // the reader has seen who is booked
		_, err = v.Requests.SetHours(v.Ctx, v.By, hours)
	}
	return v.Finish(f, err, v.showPublicPort, f.Action, v.T("requests.port.saved"))
}

// askBeforeRemovingHours is the same for the hours that askers can book.
func (v *pageRequest) askBeforeRemovingHours(f *ui.Form, next publicrequest.BookingHours) (asked bool, err error) {
	was, err := v.Requests.Hours(v.Ctx, v.By)
	if err != nil || !v.May(domain.SetUp) {
		return false, err
	}
	page, err := v.Requests.List(v.Ctx, v.By, publicrequest.Query{State: publicrequest.Appointed, Limit: 1000})
	if err != nil {
		return false, err
	}
	var booked []care.Booking
	for _, r := range page.Items {
		if a := r.Appointment; next.Removes(was, a) && a.Key() > v.Now().In(v.Zone).Format("2006-01-02 15:04") {
			path := paths.Requests + "/" + string(r.ID)
			booked = append(booked, care.Booking{Kind: "request", Day: a.Day, Time: a.Time, Name: r.Said.PersonName(), Number: r.Number, Path: path})
		}
	}
	return careparts.AskAboutBooked(v.PageRequest, f, booked, f.Action)
}

func (v *pageRequest) publicState() (ui.Setting, error) {
	port, err := v.Requests.PublicPort(v.Ctx, v.By)
	return v.SwitchedSetting(port.On, "settings.open", "settings.closed"), err
}
