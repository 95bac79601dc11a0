package web

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/directory"
	"serasi/node/web/ui"
	"serasi/node/web/words"
	"serasi/node/workshop"
)

// caseInField finds the case whose number or ID stands in the field "kasus".
func (v *visit) caseInField(f *ui.Form) (casework.CaseID, error) {
	text := f.Trim("kasus")
	if casework.IsID(text) {
		return casework.CaseID(text), nil
	}
	if text == "" {
		return "", casework.Faulty(casework.Fault{Field: "kasus", Words: "is missing"})
	}
	found, err := v.cfg.Cases.List(v.ctx, v.by, casework.Query{Text: text})
	for _, card := range found.Items {
		if strings.EqualFold(card.Number, text) {
			return card.ID, nil
		}
	}
	return "", cmp.Or(err, casework.Faulty(casework.Fault{Field: "kasus", Words: "is not the number of a case here"}))
}

// choosesFromTeam reports whether the visitor cannot look up cases, and picks one of their own people.
func (v *visit) choosesFromTeam() bool { return v.may(access.Assist) && !v.may(casework.AddToCase) }

// ownPeopleOptions is empty for whoever types a case number.
func (v *visit) ownPeopleOptions() (options []ui.Option, err error) {
	if !v.choosesFromTeam() {
		return nil, nil
	}
	people, err := v.cfg.Cases.Assistance().People(v.ctx, v.by)
	for _, p := range people {
		options = append(options, ui.Option{Value: string(p.Case), Label: words.Dotted(p.Name, p.Number)})
	}
	return options, err
}

// workshopOptions are this balai and those that make a device, or any if device is empty.
func (v *visit) workshopOptions(device string) ([]ui.Option, error) {
	own, others, err := v.workshops()
	hint := func(queues []directory.WorkshopQueue) string {
		isOther := func(q directory.WorkshopQueue) bool { return device != "" && q.Device != device }
		return v.queuesWords(slices.DeleteFunc(slices.Clone(queues), isOther))
	}
	options := []ui.Option{{Value: string(v.cfg.Balai), Label: v.t("workshop.here"), Hint: hint(own)}}
	for _, p := range others {
		if queues := hint(p.Registers.Workshop); queues != "" {
			options = append(options, ui.Option{Value: string(p.Code), Label: p.Name, Hint: queues})
		}
	}
	return options, err
}

func (v *visit) askDevicePage() error { return v.showAskDevice(v.filterForm("kasus")) }

func (v *visit) showAskDevice(f *ui.Form) error {
	places, err := v.workshopOptions("")
	if err != nil {
		return err
	}
	people, err := v.ownPeopleOptions()
	if err != nil {
		return err
	}
	f.Set("to", string(v.cfg.Balai))
	return v.show(ui.PageProps{Title: v.t("workshop.new"), Form: f}, askDeviceBody(v, f, people, places))
}

func (v *visit) askDevice() error {
	f := v.plain()
	in := ui.Read[workshop.DeviceRequest](f)
	if in.To == v.cfg.Balai {
		in.To = ""
	}
	id, err := v.caseInField(f)
	var d workshop.Device
	if err == nil {
		d, err = v.cfg.Workshop.Ask(v.ctx, v.by, id, in)
	}
	return v.finish(f, err, v.showAskDevice, devicePath(d), v.t("care.saved"))
}

func (v *visit) showDevice(f *ui.Form) error {
	d, err := v.cfg.Workshop.Device(v.ctx, v.by, care.ID(v.part("row")))
	if err != nil {
		return err
	}
	var places []ui.Option
	if d.Case != "" && d.Ended == "" && v.may(casework.PrepareOffer) {
		if places, err = v.workshopOptions(d.Device); err != nil {
			return err
		}
	}
	if workshop.IsOpen(d.Order) {
		f.Set("to", string(d.Order.Balai))
	}
	f.SetVersion(d.Version)
	f.Set("step", nextDeviceStep(d))
	f.SetDate("day", string(v.thisDay()))
	f.SetDate("promised", string(d.Due))
	ui.Fill(f, d.Work, "appointment", "hour", "measures")
	page := ui.PageProps{Title: words.Dotted(v.t("workshop.title"), d.Reference), Head: deviceTitle(d), Form: f}
	page.Lead = v.deviceAbout(d)
	return v.show(page, deviceBody(v, f, d, places))
}

// changeDevice takes the forms of a device's page, and the button of its line in the list.
func (v *visit) changeDevice() (err error) {
	f, id := v.plain(), care.ID(v.part("row"))
	in := ui.Read[workshop.DeviceChange](f, "step", "day", "hour")
	if f.Values.Has("measures") {
		in.Measures = new(f.Trim("measures"))
	}
	if note := f.Trim("note"); note != "" {
		in.Note = &note
	}
	if f.Value("cara") == "janji" {
		in.Appointment, in.Promised = new(casework.Day(f.Date("appointment"))), new(casework.Day(f.Date("promised")))
		if err := v.doubtsFitting(f, id, *in.Appointment, in.Hour); err != nil {
			return v.showFaults(f, err, v.showDevice)
		}
	}
	var d workshop.Device
	if f.Value("cara") == "pesan" {
		order := workshop.OrderRequest{To: casework.BalaiCode(f.Value("to")), Measures: in.Measures}
		d, err = v.cfg.Workshop.Order(v.ctx, v.by, id, v.version(), order)
	} else {
		d, err = v.cfg.Workshop.Change(v.ctx, v.by, id, v.version(), in)
	}
	switch {
	case err != nil:
		return v.showFaults(f, err, v.showDevice)
	case f.Value("cara") == "":
		return v.done(f, "/bengkel", v.t("workshop.noted."+d.Step))
	}
	return v.done(f, devicePath(d), v.t("care.saved"))
}

func (v *visit) deviceStages(d workshop.Device) (label string, now int, stages []ui.Stage) {
	now = slices.Index(care.DeviceSteps, d.Step) + 1
	for i, day := range []casework.Day{d.Asked, d.Measured, d.Made, d.Fitted, d.Ended} {
		name := v.code("workshop.step", care.DeviceSteps[i])
		stages = append(stages, ui.Stage{Name: name, Note: v.day(day), Skipped: day == "" && i < now})
	}
	if d.Ended != "" {
		now++
	}
	return v.t("workshop.steps"), now, stages
}

func (v *visit) deviceStepOptions(d workshop.Device) []ui.Option {
	if workshop.IsOpen(d.Order) {
		return v.options("workshop.step", care.HandedOver, care.Cancelled)
	}
	options := v.options("workshop.step", care.DeviceSteps...)
	if d.For != "" {
		options[len(options)-1].Label = v.t("workshop.send", "balai", townOrCode(d.For))
	}
	return append(append(options, v.options("workshop.step", care.Cancelled)...), ui.Option{Label: v.t("workshop.nostep")})
}

func (v *visit) deviceFacts(d workshop.Device) []ui.Fact {
	var f facts
	f.add(v.t("workshop.reference"), d.Reference)
	f.add(v.t("workshop.promised"), v.day(d.Due))
	f.add(v.t("workshop.appointment"), joinNonEmpty(v.day(d.Appointment), d.Hour))
	f.add(v.t("workshop.measures"), d.Measures)
	f.add(v.t("workshop.note"), d.Note)
	f.add(v.t("workshop.lead"), v.nameOf(d.Lead))
	if other := cmp.Or(d.For, d.Order.Balai); other != "" {
		f.add(v.t("workshop.phone", "balai", townOrCode(other)), v.cfg.Directory.Phone(other))
	}
	return f
}

// provisionLine is recordLine, and leads from a device or a course to its page.
func (v *visit) provisionLine(k careSheet, file care.File, r careRow) (string, ui.LineProps) {
	title, line := v.recordLine(k, file, r)
	p, _ := r.data.(care.Provision)
	isContinued := func(x care.Record[care.Provision]) bool { return x.Data.Continues == r.id }
	switch {
	case file.Case.State == casework.Arriving || file.Case.State == casework.HandedOver:
	case p.Kind == care.ProvisionAid && !slices.ContainsFunc(file.Care.Provisions, isContinued):
		order := workshop.OrderOf(care.Record[care.Provision]{Balai: r.balai, Data: p}, file.Here)
		line.Href, line.Note = "/bengkel/"+string(r.id), v.day(p.DayOf(p.Step()))
		line.What = v.deviceNews(workshop.Device{Step: p.Step(), Work: p.Work, Order: order})
	case p.Course != "" && r.balai == file.Here:
		line.Href = "/kursus/" + string(p.Course)
	}
	return title, line
}
