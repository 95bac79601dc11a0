package clusterui

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

const (
	hoursPath       = paths.ClusterHealth + "/jam"
	maintenancePath = paths.ClusterHealth + "/pemeliharaan"

	localTimeInput = "2006-01-02T15:04"
)

// ownPlan is for the forms, which only whoever runs the node may open.
func (v *pageRequest) ownPlan() (health.ServerPlan, error) {
	if _, err := v.Admin.CheckupAsAdmin(v.Ctx, v.By); err != nil {
		return health.ServerPlan{}, err
	}
	return v.Admin.ServerPlan(v.Ctx, v.By)
}

func (v *pageRequest) showHours(f *ui.Form) error {
	plan, err := v.ownPlan()
	if err != nil {
		return err
	}
	if !f.Bad() {
		hours := plan.Hours
		if !plan.IsPartTime() {
			hours = health.ServerHours{Days: []int{1, 2, 3, 4, 5}, From: "07:30", Until: "16:00", OffOnHolidays: true}
		}
		f.Set("always", strconv.FormatBool(!plan.IsPartTime()))
		ui.Fill(f, hours, "from", "until", "offOnHolidays")
		f.Values["days"] = sliceutil.Map(hours.Days, strconv.Itoa)
		for _, other := range hours.Other {
			f.Set(otherField(strconv.Itoa(other.Day), "from"), other.From)
			f.Set(otherField(strconv.Itoa(other.Day), "until"), other.Until)
		}
	}
	var days []ui.Option
	for day := 1; day <= 7; day++ {
		days = append(days, ui.Option{Value: strconv.Itoa(day), Label: v.weekday(day)})
	}
	return v.Show(ui.PageProps{Title: v.T("uptime.hours"), Lead: v.T("uptime.hours.lead"), Form: f}, hoursBody(v, f, days))
}

func otherField(day, end string) string { return end + "-" + day }

// atOtherFields moves the faults of single days to their fields on the page.
func atOtherFields(err error, other []health.DayHours) error {
	faults := slices.Clone(domain.FieldErrors(err))
	if len(faults) == 0 {
		return err
	}
	for i, fault := range faults {
		for n, day := range other {
			if end, ofDay := strings.CutPrefix(fault.Field, domain.IndexedFieldName("other", n)+"."); ofDay {
				faults[i].Field = otherField(strconv.Itoa(day.Day), end)
			}
		}
	}
	return domain.JoinFieldErrors(faults...)
}

func (v *pageRequest) saveHours() error {
	f := v.Form()
	var hours health.ServerHours
	if !f.Has("always", "true") {
		clock := func(name string) string { return cmp.Or(strings.ReplaceAll(f.Trim(name), ".", ":"), "?") } // all empty means always
		hours = health.ServerHours{From: clock("from"), Until: clock("until"), OffOnHolidays: f.Has("offOnHolidays", "1")}
		for _, text := range f.Values["days"] {
			day, _ := strconv.Atoi(text) // 0 is refused
			hours.Days = append(hours.Days, day)
			if from, until := otherField(text, "from"), otherField(text, "until"); f.Trim(from)+f.Trim(until) != "" {
				hours.Other = append(hours.Other, health.DayHours{Day: day, From: clock(from), Until: clock(until)})
			}
		}
	}
	_, err := v.Admin.SetServerHours(v.Ctx, v.By, hours)
	err = atOtherFields(err, hours.Other)
	return v.Finish(f, err, v.showHours, paths.ClusterHealth, v.T("uptime.saved"))
}

func (v *pageRequest) showMaintenance(f *ui.Form) error {
	plan, err := v.ownPlan()
	if err != nil {
		return err
	}
	span, announced := plan.Maintenance, plan.Maintenance.Until.After(v.Now())
	if !announced {
		span = health.TimeSpan{From: v.Now(), Until: v.Now().Add(2 * time.Hour)}
	}
	if !f.Bad() {
		for name, moment := range map[string]time.Time{"from": span.From.In(v.Zone), "until": span.Until.In(v.Zone)} {
			f.SetDate(name, moment.Format(time.DateOnly))
			f.Set(name+".t", moment.Format("15.04"))
		}
	}
	p := ui.PageProps{Title: v.T("uptime.maintenance"), Lead: v.T("uptime.maintenance.lead"), Form: f}
	return v.Show(p, maintenanceBody(v, f, announced))
}

func (v *pageRequest) saveMaintenance() error {
	f := v.Form()
	var span health.TimeSpan
	var faults domain.Checker
	read := func(name string) time.Time {
		typed := f.Date(name) + "T" + parts.TypedTimeOfDay(f.Trim(name+".t"))
		t, err := time.ParseInLocation(localTimeInput, typed, v.Zone)
		if err != nil {
			faults.Addf(name, "must be a date with a time of day")
		}
		return t
	}
	if !f.Has("langkah", "akhiri") {
		span = health.TimeSpan{From: read("from"), Until: read("until")}
	}
	err := domain.JoinFieldErrors(faults...)
	if err == nil {
		_, err = v.Admin.SetMaintenance(v.Ctx, v.By, span)
	}
	return v.Finish(f, err, v.showMaintenance, paths.ClusterHealth, v.T("uptime.saved"))
}

func (v *pageRequest) weekday(day int) string { return v.T("uptime.day." + strconv.Itoa(day)) }

// planWords says when a server is off, or is empty if it stays on.
func (v *pageRequest) planWords(plan health.ServerPlan, now time.Time) string {
	var all []string
	if h := plan.Hours; plan.IsPartTime() {
		days := strings.Join(sliceutil.Map(h.Days, v.weekday), ", ")
		if first, last := h.Days[0], h.Days[len(h.Days)-1]; len(h.Days) > 2 && last-first == len(h.Days)-1 {
			days = v.weekday(first) + "–" + v.weekday(last)
		}
		zone := cmp.Or(map[int]string{7: "WIB", 8: "WITA", 9: "WIT"}[plan.UTCOffset], fmt.Sprintf("UTC%+d", plan.UTCOffset))
		all = append(all, v.T("uptime.on", "days", days, "from", h.From, "until", h.Until, "zone", zone))
		for _, other := range h.Other {
			all = append(all, v.T("uptime.on.other", "day", v.weekday(other.Day), "from", other.From, "until", other.Until))
		}
		all = append(all, v.WordsIf(h.OffOnHolidays, "uptime.holidays"))
	}
	if m := plan.Maintenance; m.Until.After(now) {
		all = append(all, v.T("uptime.maintenance.when", "from", i18n.Time(v.Ctx, m.From), "until", i18n.Time(v.Ctx, m.Until)))
	}
	return i18n.Sentences(all...)
}
