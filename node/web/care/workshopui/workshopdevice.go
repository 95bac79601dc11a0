package workshopui

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/care/workshop"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

// caseInField finds the case whose number or ID stands in the field "kasus".
func (v *pageRequest) caseInField(f *ui.Form) (domain.CaseID, error) {
	text := f.Trim("kasus")
	if domain.IsID(text) {
		return domain.CaseID(text), nil
	}
	if text == "" {
		return "", domain.JoinFieldErrors(domain.FieldError{Field: "kasus", Words: "is missing"})
	}
	found, err := v.Cases.List(v.Ctx, v.By, domain.Query{Text: text})
	for _, card := range found.Items {
		if strings.EqualFold(card.Number, text) {
			return card.ID, nil
		}
	}
	return "", cmp.Or(err, domain.JoinFieldErrors(domain.FieldError{Field: "kasus", Words: "is not the number of a case here"}))
}

// choosesFromTeam reports whether the visitor cannot look up cases, and picks one of their own people.
func (v *pageRequest) choosesFromTeam() bool { return v.May(access.Assist) && !v.May(domain.AddToCase) }

// ownPeopleOptions is empty for whoever types a case number.
func (v *pageRequest) ownPeopleOptions() (options []ui.Option, err error) {
	if !v.choosesFromTeam() {
		return nil, nil
	}
	people, err := v.Cases.Assistance().People(v.Ctx, v.By)
	for _, p := range people {
		options = append(options, ui.Option{Value: string(p.Case), Label: i18n.Dotted(p.Name, p.Number)})
	}
	return options, err
}

// workshopOptions are this balai and those that make a device, or any if device is empty.
func (v *pageRequest) workshopOptions(device string) ([]ui.Option, error) {
	own, others, err := v.workshops()
	hint := func(queues []directory.WorkshopQueue) string {
		isOther := func(q directory.WorkshopQueue) bool { return device != "" && q.Device != device }
		return v.queuesWords(slices.DeleteFunc(slices.Clone(queues), isOther))
	}
	options := []ui.Option{{Value: string(v.Balai), Label: v.T("workshop.here"), Hint: hint(own)}}
	for _, p := range others {
		if queues := hint(p.Registers.Workshop); queues != "" {
			options = append(options, ui.Option{Value: string(p.Code), Label: p.Name, Hint: queues})
		}
	}
	return options, err
}

func (v *pageRequest) askDevicePage() error { return v.showAskDevice(v.FilterForm("kasus")) }

func (v *pageRequest) showAskDevice(f *ui.Form) error {
	places, err := v.workshopOptions("")
	if err != nil {
		return err
	}
	people, err := v.ownPeopleOptions()
	if err != nil {
		return err
	}
	f.Set("to", string(v.Balai))
	return v.Show(ui.PageProps{Title: v.T("workshop.new"), Form: f}, askDeviceBody(v, f, people, places))
}

func (v *pageRequest) askDevice() error {
	f := v.Form()
	in := ui.Read[workshop.DeviceRequest](f)
	if in.To == v.Balai {
		in.To = ""
	}
	id, err := v.caseInField(f)
	var d workshop.Device
	if err == nil {
		d, err = v.Workshop.Ask(v.Ctx, v.By, id, in)
	}
	return v.Finish(f, err, v.showAskDevice, devicePath(d), v.T("care.saved"))
}

func (v *pageRequest) showDevice(f *ui.Form) error {
	d, err := v.Workshop.Device(v.Ctx, v.By, care.ID(v.Part("row")))
	if err != nil {
		return err
	}
	var places []ui.Option
	if d.Case != "" && d.Ended == "" && v.May(domain.PrepareOffer) {
		if places, err = v.workshopOptions(d.Device); err != nil {
			return err
		}
	}
	if workshop.IsOpen(d.Order) {
		f.Set("to", string(d.Order.Balai))
	}
	f.SetVersion(d.Version)
	f.SetDate("day", string(v.Today()))
	f.SetDate("promised", string(d.Due))
	ui.Fill(f, d.Work, "appointment", "hour", "measures")
	page := ui.PageProps{Title: i18n.Dotted(v.T("workshop.title"), d.Reference), Head: deviceTitle(d), Form: f}
	page.Lead = v.deviceAbout(d)
	return v.Show(page, deviceBody(v, f, d, places))
}

// changeDevice takes the forms of a device's page, and the button of its line in the list.
func (v *pageRequest) changeDevice() (err error) {
	f, id := v.Form(), care.ID(v.Part("row"))
	if f.Value("cara") == "langkah" && !f.Values.Has("step") { // the answer "no new step" is sent as ""
		f.RequireChoice(v.Ctx, "step")
		return v.showDevice(f)
	}
	in := ui.Read[workshop.DeviceChange](f, "step", "day", "hour")
	if f.Values.Has("measures") {
		in.Measures = new(f.Trim("measures"))
	}
	if note := f.Trim("note"); note != "" {
		in.Note = &note
	}
	if f.Value("cara") == "janji" {
		in.Appointment, in.Promised = new(domain.Day(f.Date("appointment"))), new(domain.Day(f.Date("promised")))
		if err := v.doubtsFitting(f, id, *in.Appointment, in.Hour); err != nil {
			return v.ShowFaults(f, err, v.showDevice)
		}
	}
	var d workshop.Device
	if f.Value("cara") == "pesan" {
		order := workshop.OrderRequest{To: domain.BalaiCode(f.Value("to")), Measures: in.Measures}
		d, err = v.Workshop.Order(v.Ctx, v.By, id, v.Version(), order)
	} else {
		d, err = v.Workshop.Change(v.Ctx, v.By, id, v.Version(), in)
	}
	switch {
	case err != nil:
		return v.ShowFaults(f, err, v.showDevice)
	case f.Value("cara") == "":
		return v.FormDone(f, "/bengkel", v.T("workshop.noted."+d.Step))
	}
	return v.FormDone(f, devicePath(d), v.T("care.saved"))
}

func (v *pageRequest) deviceStages(d workshop.Device) (label string, now int, stages []ui.Stage) {
	now = slices.Index(care.DeviceSteps, d.Step) + 1
	for i, day := range []domain.Day{d.Asked, d.Measured, d.Made, d.Fitted, d.Ended} {
		name := v.Code("workshop.step", care.DeviceSteps[i])
		stages = append(stages, ui.Stage{Name: name, Note: v.Day(day), Skipped: day == "" && i < now})
	}
	if d.Ended != "" {
		now++
	}
	return v.T("workshop.steps"), now, stages
}

func (v *pageRequest) deviceStepOptions(d workshop.Device) []ui.Option {
	if workshop.IsOpen(d.Order) {
		return v.Options("workshop.step", care.HandedOver, care.Cancelled)
	}
	options := v.Options("workshop.step", care.DeviceSteps...)
	if d.For != "" {
		options[len(options)-1].Label = v.T("workshop.send", "balai", v.BalaiTown(d.For))
	}
	return append(append(options, v.Options("workshop.step", care.Cancelled)...), ui.Option{Label: v.T("workshop.nostep")})
}

func (v *pageRequest) deviceFacts(d workshop.Device) []ui.Fact {
	var f parts.Facts
	f.Add(v.T("workshop.reference"), d.Reference)
	f.Add(v.T("workshop.promised"), v.Day(d.Due))
	f.Add(v.T("workshop.appointment"), format.JoinNonEmpty(v.Day(d.Appointment), d.Hour))
	f.Add(v.T("workshop.measures"), d.Measures)
	f.Add(v.T("workshop.note"), d.Note)
	f.Add(v.T("workshop.lead"), v.NameOf(d.Lead))
	if other := cmp.Or(d.For, d.Order.Balai); other != "" {
		f.Add(v.T("workshop.phone", "balai", v.BalaiTown(other)), v.Directory.Phone(other))
	}
	return f
}
