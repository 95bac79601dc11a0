package workshopui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/care/workshop"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func workshopRoutes(r router) {
	r.Page("GET /bengkel", (*pageRequest).workshopPage, "listDevices listDevicesCSV", access.RunWorkshop)
	r.Page("GET /bengkel/janji", (*pageRequest).promisesPage, "getPromises", domain.ReadStatus)
	r.Page("POST /bengkel/janji", (*pageRequest).savePromises, "setPromises", domain.SetUp)
	r.Page("GET /bengkel/baru", (*pageRequest).askDevicePage, web.OnlyForm, domain.AddToCase, access.Assist)
	r.Page("POST /bengkel/baru", (*pageRequest).askDevice, "askDevice", access.RunWorkshop)
	r.Page("GET /bengkel/{row}", web.Unfilled((*pageRequest).showDevice), "getDevice", access.RunWorkshop)
	r.Page("POST /bengkel/{row}", (*pageRequest).changeDevice, "changeDevice orderDevice", access.RunWorkshop)
	r.Setting("/bengkel/janji", (*pageRequest).workshopState)
}

func (v *pageRequest) workshopQuery() workshop.Query {
	return workshop.Query{Show: v.Query("lihat"), Cursor: v.Query("dari"), Limit: web.PerPage}
}

// A workshopView is the list of devices with what stands beside it.
type workshopView struct {
	workshop.DeviceList
	show          string
	heading, lead string
	own           []directory.WorkshopQueue
	others        []directory.Profile
}

func (v *pageRequest) workshopPage() error {
	q := v.workshopQuery()
	if v.WantsTable() {
		return v.TakeAway(v.Workshop.Table(v.Ctx, v.By, q.Show, v.Lang))
	}
	list, err := v.Workshop.List(v.Ctx, v.By, q)
	if err != nil {
		return err
	}
	promises, err := v.Workshop.Promises(v.Ctx, v.By)
	if err != nil {
		return err
	}
	w := workshopView{DeviceList: list, show: cmp.Or(q.Show, workshop.Awaited), heading: v.T("workshop.title")}
	if w.own, w.others, err = v.workshops(); err != nil {
		return err
	}
	if w.show == workshop.Awaited && q.Cursor == "" && len(list.Items) > 0 {
		first := list.Items[0]
		w.heading = v.T("workshop.longest", "who", deviceTitle(first), "days", v.daysWaited(first))
	}
	var terms []string
	for _, p := range promises.Items {
		terms = append(terms, strings.ToLower(referralparts.DeviceName(v.PageRequest, p.Device))+" ("+v.N("workshop.days", p.Days)+")")
	}
	if len(terms) > 0 {
		w.lead = v.T("workshop.promises") + ": " + strings.Join(terms, ", ") + "."
	}
	return v.Show(ui.PageProps{Title: v.T("workshop.title"), OwnHead: true}, workshopBody(v, w))
}

// workshops returns the lists of this balai, and the other balai that take orders.
func (v *pageRequest) workshops() (own []directory.WorkshopQueue, others []directory.Profile, err error) {
	all, err := v.Directory.All(v.Ctx, v.By)
	for _, c := range all {
		if queues := c.Profile.Registers.Workshop; c.Profile.Code == v.Balai {
			own = queues
		} else if c.Connected && len(queues) > 0 {
			others = append(others, c.Profile)
		}
	}
	return own, others, err
}

func (w workshopView) devices(late bool) []workshop.Device {
	return sliceutil.Filter(w.Items, func(d workshop.Device) bool { return d.Late == late })
}

func (v *pageRequest) workshopChips(w workshopView) (chips []ui.NavItem) {
	filters := []string{workshop.Awaited, workshop.Late, workshop.ForOthers, workshop.Elsewhere, care.Cancelled}
	if !slices.Contains(filters, w.show) {
		filters = append(filters, w.show)
	}
	for _, filter := range filters {
		chip := ui.NavItem{Href: "/bengkel?lihat=" + filter, Count: w.Counts[filter], Current: filter == w.show}
		chip.Label = referralparts.DeviceName(v.PageRequest, v.Code("workshop.step", v.Code("workshop.filter", filter)))
		if chip.Count > 0 || chip.Current || filter == workshop.Awaited {
			chips = append(chips, chip)
		}
	}
	return chips
}

func deviceTitle(d workshop.Device) string { return cmp.Or(d.Name, d.Reference) }
func devicePath(d workshop.Device) string  { return "/bengkel/" + string(d.ID) }

func (v *pageRequest) daysWaited(d workshop.Device) string {
	return v.N("workshop.days", max(0, d.Asked.Until(cmp.Or(d.Ended, v.Today()))))
}

// deviceAbout says for whom and what: "49 tahun, kaki palsu".
func (v *pageRequest) deviceAbout(d workshop.Device) string {
	item, sex := strings.ToLower(referralparts.DeviceName(v.PageRequest, d.Device)), ""
	if d.Item != "" && d.Item != strings.ReplaceAll(d.Device, "_", " ") {
		item = d.Item
	}
	if d.Name == "" {
		sex = strings.ToLower(v.Code("sex", d.Sex))
	}
	return format.JoinNonEmpty(sex, v.YearsOld(d.Age), item)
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

func (v *pageRequest) deviceLine(d workshop.Device) ui.LineProps {
	line := ui.LineProps{Href: devicePath(d), Note: v.deviceAbout(d), When: v.daysWaited(d), Late: d.Late}
	line.WhenNote = v.T("today.from", "when", v.BriefDay(d.Asked))
	switch next := nextDeviceStep(d); {
	case next == "" || workshop.CameToNothing(d.Order):
		line.Act = ui.GoTo(line.Href, v.T("today.act.open"))
	case next == care.Measured: // measures have to be typed
		line.Act = ui.GoTo(line.Href, v.T("workshop.do."+next))
	case next == care.HandedOver && d.For != "": // cannot be taken back
		line.Act = ui.GoTo(line.Href, v.T("workshop.send", "balai", v.BalaiTown(d.For)))
	default:
		line.Act = ui.PostTo(line.Href, v.T("workshop.do."+next), "step", next, "_versi", strconv.FormatUint(d.Version, 10))
	}
	if d.Late {
		line.Act = line.Act.Filled()
	}
	return line
}

func (v *pageRequest) queuesWords(queues []directory.WorkshopQueue) string {
	named := func(q directory.WorkshopQueue) string {
		return referralparts.DeviceName(v.PageRequest, q.Device) + ": " + referralparts.QueueWords(v.PageRequest, q)
	}
	return i18n.Dotted(sliceutil.Map(queues, named)...)
}

func (v *pageRequest) promisesPage() error {
	p, err := v.Workshop.Promises(v.Ctx, v.By)
	if err != nil {
		return err
	}
	f := v.Form()
	f.SetVersion(p.Version)
	for _, promise := range p.Items {
		f.Set(promise.Device, strconv.Itoa(promise.Days))
	}
	return v.showPromises(f)
}

func (v *pageRequest) showPromises(f *ui.Form) error {
	return v.Show(ui.PageProps{Title: v.T("workshop.promises"), Lead: v.T("workshop.promises.about"), Form: f}, promisesBody(v, f))
}

func (v *pageRequest) savePromises() error {
	f := v.Form()
	var p workshop.Promises
	fields := map[string]string{}
	for _, device := range care.Devices {
		if text := f.Trim(device); text != "" {
			days, _ := strconv.Atoi(text) // the use case refuses 0
			fields[domain.IndexedFieldName("items", len(p.Items))+".days"] = device
			p.Items = append(p.Items, workshop.Promise{Device: device, Days: days})
		}
	}
	if _, err := v.Workshop.SetPromises(v.Ctx, v.By, v.Version(), p); err != nil {
		return v.ShowFaults(f, err, parts.WithFaultsAt(fields, v.showPromises))
	}
	if !v.May(access.RunWorkshop) {
		return v.FormDone(f, "/direktori", v.T("care.saved"))
	}
	return v.FormDone(f, "/bengkel", v.T("care.saved"))
}

// doubtsFitting asks nothing about an appointment that stays as it was.
func (v *pageRequest) doubtsFitting(f *ui.Form, id care.ID, day domain.Day, clock string) error {
	d, err := v.Workshop.Device(v.Ctx, v.By, id)
	if err != nil || d.Appointment == day && d.Hour == parts.TypedTimeOfDay(clock) {
		return err
	}
	return careparts.DoubtsDay(v.PageRequest, v.Care, f, "appointment", day, clock)
}

func (v *pageRequest) workshopState() (ui.Setting, error) {
	p, err := v.Workshop.Promises(v.Ctx, v.By)
	return v.CountedSetting("settings.devices", len(p.Items), ""), err
}
