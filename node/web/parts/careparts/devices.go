package careparts

import (
	"cmp"
	"slices"

	"serasi/node/care/workshop"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

// OrderWords says how an order stands, at either end. It is empty without one.
func OrderWords(v *web.PageRequest, d workshop.Device) string {
	switch {
	case d.Stopped != "":
		return v.T("workshop.stopped."+d.Stopped, "balai", v.BalaiTown(d.For))
	case d.Unheard:
		return v.T("workshop.unheard", "balai", v.BalaiTown(d.For))
	case d.For != "":
		return v.T("workshop.for", "balai", v.BalaiTown(d.For))
	case v.HasText("workshop.order." + d.Order.State):
		return v.T("workshop.order."+d.Order.State, "balai", v.BalaiTown(d.Order.Balai))
	}
	return ""
}

func DeviceNews(v *web.PageRequest, d workshop.Device) string {
	news := cmp.Or(d.Note, d.Measures)
	if d.Appointment != "" {
		news = v.T("workshop.appointment") + ": " + format.JoinNonEmpty(v.BriefDay(d.Appointment), d.Hour)
	}
	return i18n.Dotted(v.Code("workshop.step", d.Step), OrderWords(v, d), news)
}

// ProvisionLine is RecordLine, and leads from a device or a course to its page.
func ProvisionLine(v *web.PageRequest, k Sheet, file care.File, r Row) (string, ui.LineProps) {
	title, line := RecordLine(v, k, file, r)
	p, _ := r.Data.(care.Provision)
	isContinued := func(x care.Record[care.Provision]) bool { return x.Data.Continues == r.Id }
	switch {
	case file.Case.State == domain.Arriving || file.Case.State == domain.HandedOver:
	case p.Kind == care.ProvisionAid && !slices.ContainsFunc(file.Care.Provisions, isContinued):
		order := workshop.OrderOf(care.Record[care.Provision]{Balai: r.Balai, Data: p}, file.Here)
		line.Href, line.Note = "/bengkel/"+string(r.Id), v.Day(p.DayOf(p.Step()))
		line.What = DeviceNews(v, workshop.Device{Step: p.Step(), Work: p.Work, Order: order})
	case p.Course != "" && r.Balai == file.Here:
		line.Href = "/kursus/" + string(p.Course)
	}
	return title, line
}
