package web

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/directory"
	"serasi/node/web/ui"
	"serasi/node/web/words"
	"serasi/node/workshop"
)

func (s *Site) workshopRoutes() {
	s.page("GET /bengkel", (*visit).workshopPage, "listDevices listDevicesCSV", access.RunWorkshop)
	s.page("GET /bengkel/janji", (*visit).promisesPage, "getPromises", casework.ReadStatus)
	s.page("POST /bengkel/janji", (*visit).savePromises, "setPromises", casework.SetUp)
	s.page("GET /bengkel/baru", (*visit).askDevicePage, OnlyForm, casework.AddToCase, access.Assist)
	s.page("POST /bengkel/baru", (*visit).askDevice, "askDevice", access.RunWorkshop)
	s.page("GET /bengkel/{row}", unfilled((*visit).showDevice), "getDevice", access.RunWorkshop)
	s.page("POST /bengkel/{row}", (*visit).changeDevice, "changeDevice orderDevice", access.RunWorkshop)
	s.setting("/bengkel/janji", (*visit).workshopState)
}

func (v *visit) workshopQuery() workshop.Query {
	return workshop.Query{Show: v.query("lihat"), Cursor: v.query("dari"), Limit: perPage}
}

// A workshopView is the list of devices with what stands beside it.
type workshopView struct {
	workshop.DeviceList
	show          string
	heading, lead string
	own           []directory.WorkshopQueue
	others        []directory.Profile
}

func (v *visit) workshopPage() error {
	q := v.workshopQuery()
	if v.wantsTable() {
		return v.takeAway(v.cfg.Workshop.Table(v.ctx, v.by, q.Show, v.display.Lang))
	}
	list, err := v.cfg.Workshop.List(v.ctx, v.by, q)
	if err != nil {
		return err
	}
	promises, err := v.cfg.Workshop.Promises(v.ctx, v.by)
	if err != nil {
		return err
	}
	w := workshopView{DeviceList: list, show: cmp.Or(q.Show, workshop.Awaited), heading: v.t("workshop.title")}
	if w.own, w.others, err = v.workshops(); err != nil {
		return err
	}
	if w.show == workshop.Awaited && q.Cursor == "" && len(list.Items) > 0 {
		first := list.Items[0]
		w.heading = v.t("workshop.longest", "who", deviceTitle(first), "days", v.daysWaited(first))
	}
	var terms []string
	for _, p := range promises.Items {
		terms = append(terms, strings.ToLower(v.deviceName(p.Device))+" ("+v.n("workshop.days", p.Days)+")")
	}
	if len(terms) > 0 {
		w.lead = v.t("workshop.promises") + ": " + strings.Join(terms, ", ") + "."
	}
	return v.show(ui.PageProps{Title: v.t("workshop.title"), OwnHead: true}, workshopBody(v, w))
}

// workshops returns the lists of this balai, and the other balai that take orders.
func (v *visit) workshops() (own []directory.WorkshopQueue, others []directory.Profile, err error) {
	all, err := v.cfg.Directory.All(v.ctx, v.by)
	for _, c := range all {
		if queues := c.Profile.Registers.Workshop; c.Profile.Code == v.cfg.Balai {
			own = queues
		} else if c.Connected && len(queues) > 0 {
			others = append(others, c.Profile)
		}
	}
	return own, others, err
}

func (w workshopView) devices(late bool) []workshop.Device {
	return where(w.Items, func(d workshop.Device) bool { return d.Late == late })
}

func (v *visit) workshopChips(w workshopView) (chips []ui.NavItem) {
	filters := []string{workshop.Awaited, workshop.Late, workshop.ForOthers, workshop.Elsewhere, care.Cancelled}
	if !slices.Contains(filters, w.show) {
		filters = append(filters, w.show)
	}
	for _, filter := range filters {
		chip := ui.NavItem{Href: "/bengkel?lihat=" + filter, Count: w.Counts[filter], Current: filter == w.show}
		chip.Label = v.deviceName(v.code("workshop.step", v.code("workshop.filter", filter)))
		if chip.Count > 0 || chip.Current || filter == workshop.Awaited {
			chips = append(chips, chip)
		}
	}
	return chips
}

func (v *visit) deviceName(code string) string { return v.code("workshop.device", code) }

func deviceTitle(d workshop.Device) string { return cmp.Or(d.Name, d.Reference) }
func devicePath(d workshop.Device) string  { return "/bengkel/" + string(d.ID) }

func (v *visit) daysWaited(d workshop.Device) string {
	return v.n("workshop.days", max(0, d.Asked.Until(cmp.Or(d.Ended, v.thisDay()))))
}

// briefDay fits into the narrow column of a line: "17 Nov", "kemarin".
func (v *visit) briefDay(d casework.Day) string {
	if d == v.thisDay() {
		return strings.ToLower(v.t("today.title"))
	}
	return v.nearMoment(d.In(v.cfg.Zone))
}

// deviceAbout says for whom and what: "49 tahun, kaki palsu".
func (v *visit) deviceAbout(d workshop.Device) string {
	item, sex := strings.ToLower(v.deviceName(d.Device)), ""
	if d.Item != "" && d.Item != strings.ReplaceAll(d.Device, "_", " ") {
		item = d.Item
	}
	if d.Name == "" {
		sex = strings.ToLower(v.code("sex", d.Sex))
	}
	return joinNonEmpty(sex, v.yearsOld(d.Age), item)
}

// orderWords says how an order stands, at either end. It is empty without one.
func (v *visit) orderWords(d workshop.Device) string {
	switch {
	case d.Stopped != "":
		return v.t("workshop.stopped."+d.Stopped, "balai", townOrCode(d.For))
	case d.Unheard:
		return v.t("workshop.unheard", "balai", townOrCode(d.For))
	case d.For != "":
		return v.t("workshop.for", "balai", townOrCode(d.For))
	case v.knows("workshop.order." + d.Order.State):
		return v.t("workshop.order."+d.Order.State, "balai", townOrCode(d.Order.Balai))
	}
	return ""
}

func (v *visit) deviceNews(d workshop.Device) string {
	news := cmp.Or(d.Note, d.Measures)
	if d.Appointment != "" {
		news = v.t("workshop.appointment") + ": " + joinNonEmpty(v.briefDay(d.Appointment), d.Hour)
	}
	return words.Dotted(v.code("workshop.step", d.Step), v.orderWords(d), news)
}

// nextDeviceStep is "" if no step is left for this balai. A device for another balai is
// fitted there, where the person is.
func nextDeviceStep(d workshop.Device) string {
	switch {
	case d.Ended != "" || workshop.IsOpen(d.Order):
		return ""
	case d.For != "" && d.Step == care.Made:
		return care.HandedOver
	}
	return care.DeviceSteps[slices.Index(care.DeviceSteps, d.Step)+1]
}

func (v *visit) deviceLine(d workshop.Device) ui.LineProps {
	line := ui.LineProps{Href: devicePath(d), Note: v.deviceAbout(d), When: v.daysWaited(d), Late: d.Late}
	line.WhenNote = v.t("today.from", "when", v.briefDay(d.Asked))
	switch next := nextDeviceStep(d); {
	case next == "" || workshop.CameToNothing(d.Order):
		line.Act = ui.GoTo(line.Href, v.t("today.act.open"))
	case next == care.Measured: // measures have to be typed
		line.Act = ui.GoTo(line.Href, v.t("workshop.do."+next))
	case next == care.HandedOver && d.For != "": // cannot be taken back
		line.Act = ui.GoTo(line.Href, v.t("workshop.send", "balai", townOrCode(d.For)))
	default:
		line.Act = ui.PostTo(line.Href, v.t("workshop.do."+next), "step", next, "_versi", strconv.FormatUint(d.Version, 10))
	}
	if d.Late {
		line.Act = line.Act.Filled()
	}
	return line
}

func weeksOfQueue(q directory.WorkshopQueue) int { return (q.Days + 6) / 7 }

// queueWords says how long a list is: "4 antre, 5 minggu".
func (v *visit) queueWords(q directory.WorkshopQueue) string {
	return v.n("workshop.queue", weeksOfQueue(q), "waiting", q.Waiting)
}

func (v *visit) queuesWords(queues []directory.WorkshopQueue) string {
	named := func(q directory.WorkshopQueue) string { return v.deviceName(q.Device) + ": " + v.queueWords(q) }
	return words.Dotted(mapped(queues, named)...)
}

func (v *visit) promisesPage() error {
	p, err := v.cfg.Workshop.Promises(v.ctx, v.by)
	if err != nil {
		return err
	}
	f := v.plain()
	f.SetVersion(p.Version)
	for _, promise := range p.Items {
		f.Set(promise.Device, strconv.Itoa(promise.Days))
	}
	return v.showPromises(f)
}

func (v *visit) showPromises(f *ui.Form) error {
	return v.show(ui.PageProps{Title: v.t("workshop.promises"), Lead: v.t("workshop.promises.about"), Form: f}, promisesBody(v, f))
}

func (v *visit) savePromises() error {
	f := v.plain()
	var p workshop.Promises
	fields := map[string]string{}
	for _, device := range care.Devices {
		if text := f.Trim(device); text != "" {
			days, _ := strconv.Atoi(text) // the use case refuses 0
			fields[casework.Indexed("items", len(p.Items))+".days"] = device
			p.Items = append(p.Items, workshop.Promise{Device: device, Days: days})
		}
	}
	if _, err := v.cfg.Workshop.SetPromises(v.ctx, v.by, v.version(), p); err != nil {
		return v.showFaults(f, err, withFaultsAt(fields, v.showPromises))
	}
	if !v.may(access.RunWorkshop) {
		return v.done(f, "/direktori", v.t("care.saved"))
	}
	return v.done(f, "/bengkel", v.t("care.saved"))
}
