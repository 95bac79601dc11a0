package directoryui

import (
	"cmp"
	"image"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"serasi/node/office/report"
	"serasi/node/referrals/directory"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/ui"
)

// A directoryView is the directory as its filters leave it.
type directoryView struct {
	heading, lead string
	chips         []ui.NavItem
	found         []directory.Candidate
	top           []directory.Candidate            // beside the map: connected, the most free places first
	islands       map[string][]directory.Candidate // all others, by the names in islandNames
	gone          []directory.Candidate
	marks         []ui.Mark
}

// maxBesideMap is how many lines are as high as the map.
const maxBesideMap = 6

// islandNames are in the order of the page. The first digit of a region tells the island.
var (
	islandNames   = []string{"jawa", "sumatra", "kalimantan", "sulawesi", "nusa", "timur", "lain"}
	islandOfDigit = map[string]string{
		"1": "sumatra", "2": "sumatra", "3": "jawa", "5": "nusa",
		"6": "kalimantan", "7": "sulawesi", "8": "timur", "9": "timur",
	}
)

func (v *pageRequest) directoryPage() error {
	all, err := v.Directory.All(v.Ctx, v.By)
	if err != nil {
		return err
	}
	d := directoryView{found: v.filterBalai(all, v.Query), chips: v.directoryChips(all)}
	page := ui.PageProps{Title: v.T("directory.title"), OwnHead: true}
	if len(d.found) == 1 && v.Query("balai")+v.Query("cari") != "" {
		return v.ShowAmongOthers(page, balaiBody(v, d.found[0]))
	}
	v.arrangeDirectory(&d)
	return v.ShowAmongOthers(page, directoryBody(v, v.FilterForm("cari", "layanan"), d))
}

func (v *pageRequest) filterBalai(all []directory.Candidate, query func(string) string) []directory.Candidate {
	name, text, service := query("balai"), query("cari"), query("layanan")
	connected, free := query("tersambung") != "", query("kosong") != ""
	return slices.DeleteFunc(slices.Clone(all), func(c directory.Candidate) bool {
		offers := referralparts.CapabilityWords(v.PageRequest, c.Profile.AllCapabilities())
		return !c.Matches(text, offers) || name != "" && name != balaiKey(c) ||
			connected && !c.Connected || free && freePlaces(c) == 0 || service != "" && !serves(c, service)
	})
}

func (v *pageRequest) directoryChips(all []directory.Candidate) []ui.NavItem {
	chips := []ui.NavItem{{Href: "/direktori", Label: v.T("handoff.all"), Count: len(all), Current: v.Request.URL.RawQuery == ""}}
	add := func(name, value, label string) {
		q := url.Values{name: {value}}
		chip := ui.NavItem{Href: paths.WithQuery("/direktori", q), Label: label, Current: v.Query(name) == value}
		if chip.Count = len(v.filterBalai(all, q.Get)); chip.Count > 0 || chip.Current {
			chips = append(chips, chip)
		}
	}
	add("kosong", "1", v.T("directory.free.only"))
	add("tersambung", "1", v.T("directory.connected"))
	for _, group := range []string{"anak", "lansia", "disabilitas", "napza", "hiv"} {
		add("layanan", group, v.T("directory.group."+group))
	}
	add("layanan", "bengkel", v.T("workshop.title"))
	add("layanan", "kursus", v.T("course.title"))
	return chips
}

// arrangeDirectory gives each balai that was found its line and its mark.
func (v *pageRequest) arrangeDirectory(d *directoryView) {
	slices.SortStableFunc(d.found, func(a, b directory.Candidate) int {
		return cmp.Or(freePlaces(b)-freePlaces(a), cmp.Compare(shortName(a), shortName(b)))
	})
	d.islands = map[string][]directory.Candidate{}
	var places, withPlaces, connected int
	var unlabelled []ui.Mark
	for _, c := range d.found {
		places, withPlaces = places+freePlaces(c), withPlaces+min(1, freePlaces(c))
		if c.Connected {
			connected++
		}
		mark := ui.Mark{Here: c.Profile.Code == v.Balai, Faint: !c.Connected}
		switch {
		case c.Gone:
			d.gone = append(d.gone, c)
		case c.Connected && len(d.top) < maxBesideMap:
			mark.Label = v.BalaiTown(c.Profile.Code)
			if len(c.Profile.Places) > 0 {
				mark.Label += " " + strconv.Itoa(freePlaces(c))
			}
			d.top, d.marks = append(d.top, c), referralparts.WithMark(d.marks, c, mark)
		default:
			island := cmp.Or(islandOfDigit[cmp.Or(c.Profile.Region, c.Region, "0")[:1]], "lain")
			d.islands[island], unlabelled = append(d.islands[island], c), referralparts.WithMark(unlabelled, c, mark)
		}
	}
	d.marks, d.heading = slices.Concat(d.marks, unlabelled, wholeCountry), v.T("directory.title")
	if places > 0 {
		d.heading = v.N("directory.heading", places, "balai", withPlaces)
	}
	if len(d.found) > 0 {
		d.lead = v.T("directory.lead", "connected", connected, "all", len(d.found))
	}
}

// freePlaces counts nothing for a balai that has left the network: no offer would reach it.
func freePlaces(c directory.Candidate) int {
	if !c.Connected {
		return 0
	}
	free, _ := c.Profile.FreeFor("", -1)
	return free
}

func shortName(c directory.Candidate) string {
	return strings.TrimPrefix(strings.TrimPrefix(c.Profile.Name, "Sentra "), "Terpadu ")
}

// balaiKey names a balai in an address. Most have no code before they join.
func balaiKey(c directory.Candidate) string { return cmp.Or(string(c.Profile.Code), shortName(c)) }

func balaiPath(c directory.Candidate) string {
	return paths.WithQuery("/direktori", url.Values{"balai": {balaiKey(c)}})
}

// groupOfWord reads the target groups of the ministry's list of 2020.
var groupOfWord = map[string]string{
	"anak": "anak", "lanjut": "lansia", "disabilitas": "disabilitas", "braille": "disabilitas",
	"NAPZA": "napza", "HIV": "hiv", "pengemis": "tuna", "tuna": "tuna",
}

// formerGroups are the people whom a balai was made for.
func formerGroups(c directory.Candidate) (groups []string) {
	for _, unit := range c.Former {
		for word := range strings.FieldsSeq(unit.Group) {
			if group := groupOfWord[word]; group != "" && !slices.Contains(groups, group) {
				groups = append(groups, group)
			}
		}
	}
	return groups
}

// serves goes by what a balai says. The list of 2020 counts where it says nothing, and for
// NAPZA and HIV, which are not among today's clusters.
func serves(c directory.Candidate, service string) bool {
	switch service {
	case "bengkel":
		return len(c.Profile.Registers.Workshop) > 0
	case "kursus":
		return slices.ContainsFunc(c.Profile.Registers.Courses, func(x directory.OpenCourse) bool { return x.Free > 0 })
	}
	byList := !c.Described || service == "napza" || service == "hiv"
	return slices.Contains(c.Profile.Components, service) || slices.Contains(c.Profile.Clusters, service) ||
		byList && slices.Contains(formerGroups(c), service)
}

// servedWords says in short words whom a balai serves.
func (v *pageRequest) servedWords(c directory.Candidate) string {
	groups := formerGroups(c)
	if c.Described {
		groups = c.Profile.Clusters
	}
	var names []string
	for _, group := range groups {
		name := reportparts.GroupNames(v.PageRequest, report.ByCluster, group)
		if short := "directory.group." + group; v.HasText(short) {
			name = v.T(short)
		}
		names = append(names, name)
	}
	return strings.Join(names, ", ")
}

// islandLine is the line of a balai below the map.
func (v *pageRequest) islandLine(c directory.Candidate) ui.NewsProps {
	line := ui.NewsProps{Href: balaiPath(c), Note: format.ShortTown(c.Location), End: v.servedWords(c)}
	if c.Connected {
		line.End = i18n.Dotted(v.silenceWords(c), string(c.Profile.Mode), cmp.Or(v.placesWords(c), v.T("directory.connected")))
	}
	return line
}

// silenceWords is empty unless the server of a member does not answer.
func (v *pageRequest) silenceWords(c directory.Candidate) string {
	return v.WordsIf(c.IsSilent(), "directory.silent")
}

// placesWords is empty for a balai that announces no places.
func (v *pageRequest) placesWords(c directory.Candidate) string {
	free, total := c.Profile.FreeFor("", -1)
	if total == 0 || !c.Connected {
		return ""
	}
	return i18n.Dotted(v.T("refer.places", "free", free, "total", total), v.countedWords(c.Profile))
}

// countedWords says how old the free places are.
func (v *pageRequest) countedWords(p directory.Profile) string {
	if len(p.Places) == 0 || p.PlacesAt.IsZero() {
		return ""
	}
	return cmp.Or(referralparts.StaleWords(v.PageRequest, p), v.T("directory.places.counted", "when", v.NearMoment(p.PlacesAt)))
}

// wholeCountry keeps all islands in view, also those without a balai.
var wholeCountry = []ui.Mark{{At: image.Pt(30, 30), Blank: true}, {At: image.Pt(920, 340), Blank: true}}
