package web

import (
	"cmp"
	"strconv"
	"strings"

	"serasi/node/access"
	"serasi/node/request"
	"serasi/node/web/ui"
)

func (v *visit) showPublicPort(f *ui.Form) error {
	port, err1 := v.cfg.Requests.PublicPort(v.ctx, v.by)
	hours, err2 := v.cfg.Requests.Hours(v.ctx, v.by)
	if err := cmp.Or(err1, err2); err != nil {
		return err
	}
	f.Set("times", strings.Join(hours.Times, " "))
	f.Set("places", strconv.Itoa(hours.Places))
	page := ui.PageProps{Title: v.t("requests.port"), Lead: v.t("requests.port.lead"), Form: f}
	return v.show(page, publicPortBody(v, f, port))
}

func (v *visit) portSwitchAct(port request.PublicPort) ui.Act {
	switch {
	case !v.may(access.OpenPublicPort), !port.On && !port.Configured:
		return ui.Act{}
	case port.On:
		return ui.PostTo(v.r.URL.Path, v.t("requests.port.close"), "port", "off")
	}
	return ui.PostTo(v.r.URL.Path, v.t("requests.port.open"), "port", "on").Filled()
}

func (v *visit) savePublicPort() (err error) {
	f := v.plain()
	if f.Values.Has("port") {
		_, err = v.cfg.Requests.SwitchPort(v.ctx, v.by, f.Value("port") == "on")
	} else if f.Values.Has("words") { // an empty field is a fault, and no withdrawal
		_, err = v.cfg.Requests.AcceptRisk(v.ctx, v.by, cmp.Or(f.Trim("words"), "?"))
	} else if f.Values.Has("withdraw") {
		_, err = v.cfg.Requests.AcceptRisk(v.ctx, v.by, "")
	} else {
		var hours request.BookingHours
		hours.Places, _ = strconv.Atoi(f.Trim("places")) // SetHours refuses 0
		for clock := range strings.FieldsSeq(strings.ReplaceAll(f.Value("times"), ",", " ")) {
			hours.Times = append(hours.Times, typedTimeOfDay(clock))
		}
		if asked, err := v.askBeforeRemovingHours(f, hours); asked || err != nil {
			return err
		}
		hours.CallOff = f.Value(fieldAnyway) != "" // the reader has seen who is booked
		_, err = v.cfg.Requests.SetHours(v.ctx, v.by, hours)
	}
	return v.finish(f, err, v.showPublicPort, f.Action, v.t("requests.port.saved"))
}
