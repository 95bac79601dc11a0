package web

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/district"
	"serasi/node/inbox"
	"serasi/node/request"
	"serasi/node/waits"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

const (
	inboxPath     = "/kotak"
	sentListPath  = "/direktori/keluar"
	questionsPath = "/pertanyaan"
)

func (s *Site) inboxRoutes() {
	calls := "listInbox searchInbox listPublicRequestsCSV listInboundCSV"
	s.page("GET /kotak", (*visit).inboxPage, calls, access.AnswerRequests, casework.PrepareAnswer, casework.ReadReport)
	s.page("POST /kotak", (*visit).inboxPage, "searchInbox", access.AnswerRequests, casework.PrepareAnswer, casework.ReadReport)
	s.page("GET /direktori/keluar", (*visit).inboxPage, "listSent", casework.PrepareAnswer, casework.Find, casework.SetUp)
	s.page("GET /pertanyaan", (*visit).inboxPage, "listHeard", casework.PrepareAnswer)

	s.page("GET /permintaan", (*visit).formerList, "listPublicRequests listPublicRequestsCSV", access.AnswerRequests)
	s.page("POST /permintaan", (*visit).formerList, "listPublicRequests", access.AnswerRequests)
	s.page("GET /kiriman", (*visit).formerList, "listInbound listInboundCSV", access.AnswerRequests)
	s.page("GET /pengaduan", (*visit).formerList, "listComplaints", casework.ReadReport)
	s.page("GET /rujukan", (*visit).formerList, "listHandoffs", casework.PrepareAnswer)
	s.page("GET /rujukan/luar", (*visit).formerList, "listOutside", casework.Find, casework.SetUp)
}

// formerList leads from the address of a list that was joined with others to its chip, with its filters.
// A file, a search and a refusal are answered in place.
func (v *visit) formerList() error {
	route, _ := v.routeOf(v.r.URL.Path)
	q, path := v.r.URL.Query(), inboxPath
	door, view, status := "", "", ""
	switch v.r.URL.Path {
	case requestsPath:
		door, status = inbox.Home, q.Get("lihat")
	case "/kiriman":
		if door, status = inbox.Partner, q.Get("saring"); v.wantsTable() || q.Has("mitra") {
			view = inbox.All
		}
	case "/pengaduan":
		door, view = inbox.Complaints, map[string]string{"semua": inbox.All}[q.Get("keadaan")]
	case "/rujukan":
		if door, status = inbox.Balai, q.Get("keadaan"); q.Get("bagian") == "tunggu" || q.Get("bagian") == "selesai" {
			path, view = sentListPath, map[string]string{"selesai": inbox.Ended}[q.Get("bagian")]
		}
	default:
		if path, door, status = sentListPath, inbox.Partner, q.Get("keadaan"); status == "all" {
			view, status = inbox.All, ""
		}
	}
	for name, value := range map[string]string{"pintu": door, "lihat": view, "keadaan": status, "saring": "", "bagian": "", "dari": ""} {
		if q.Del(name); value != "" {
			q.Set(name, value)
		}
	}
	if v.r.Method == http.MethodGet && !v.wantsTable() && slices.ContainsFunc(route.Rights, v.may) {
		return v.to(address(path, q))
	}
	v.r.URL.Path, v.r.URL.RawQuery = path, q.Encode()
	return v.inboxPage()
}

// pastDue is the word in the address for what is past its deadline.
const pastDue = "lewat"

func (v *visit) inboxQuery() inbox.Query {
	q := inbox.Query{
		Box:  map[string]string{sentListPath: inbox.Out, questionsPath: inbox.Questions}[v.r.URL.Path],
		Door: v.query("pintu"), View: v.query("lihat"), Status: v.query("keadaan"), Network: v.query("jaringan"),
		Partner: casework.BalaiCode(v.query("mitra")), Other: casework.BalaiCode(v.query("balai")), Staff: casework.UserID(v.query("oleh")),
		Text: cmp.Or(v.plain().Trim("nomor"), v.query("nomor")), Group: v.query("kelompok"), Cursor: v.query("dari"), Limit: perPage,
	}
	if posted := v.plain().Value("dari"); posted != "" { // a search is posted, so that no name stands in an address
		q.Cursor = posted
	}
	if due := v.query("tenggat"); due == pastDue {
		q.Late = true
	} else if days, err := strconv.Atoi(cmp.Or(due, "0")); err == nil {
		q.Within = days
	} else {
		q.Within = -1 // refused with the words for a wrong number
	}
	if q.Text != "" {
		q.Door = ""
	}
	return q.Filled()
}

// A boxView is a page of the inbox, or of what was sent.
type boxView struct {
	inbox.Query
	inbox.Items
	cases []casework.Card // that the request with the number searched for has become
	staff []casework.Colleague
}

func (v *visit) inboxPage() (err error) {
	c, b := v.cfg, boxView{Query: v.inboxQuery()}
	switch {
	case v.wantsTable() && b.Door == inbox.Home:
		state := cmp.Or(b.Status, map[string]string{inbox.Waiting: request.Waiting, inbox.Ended: request.Answered}[b.View])
		return v.takeAway(c.Requests.Table(v.ctx, v.by, request.Query{State: state, Network: b.Network}, v.display.Lang))
	case v.wantsTable() && v.query("pintu") == inbox.Partner:
		filter := cmp.Or(b.Status, map[string]string{inbox.Waiting: "owed"}[b.View])
		return v.takeAway(c.District.Table(v.ctx, v.by, district.Query{Filter: filter, Partner: b.Partner, Number: b.Text}, v.display.Lang))
	}
	rooms := inbox.Rooms{
		Requests: c.Requests, District: c.District, Reports: c.Reports, Directory: c.Directory,
		Partners: c.Partners, Handoffs: c.Handoffs, Waits: c.Waits,
	}
	if b.Items, err = rooms.List(v.ctx, v.by, b.Query); err != nil {
		return err
	}
	if b.cases, err = v.casesWithRequestNumber(b.Text); err != nil {
		return err
	}
	if _, open := b.Counts[inbox.Balai]; open {
		b.staff = v.colleagues()
	}
	page := ui.PageProps{Title: v.t("inbox.title." + b.Box), OwnHead: true}
	if b.Box != inbox.In {
		return v.showAmongOthers(page, inboxBody(v, b))
	}
	return v.show(page, inboxBody(v, b))
}

// boxURL is another door or view of this box, without the filters.
func (v *visit) boxURL(door, view string) string {
	q := url.Values{}
	if door != "" {
		q.Set("pintu", door)
	}
	if view != inbox.Waiting {
		q.Set("lihat", view)
	}
	return address(v.r.URL.Path, q)
}

func (b boxView) count() (n int) {
	for door, count := range b.Counts {
		if b.Door == "" || door == b.Door {
			n += count
		}
	}
	return n
}

func (b boxView) isFiltered() bool {
	return b.Status+b.Network+b.Group+string(b.Partner)+string(b.Other)+string(b.Staff) != "" || b.Late || b.Within != 0
}

func (v *visit) boxHeading(b boxView) string {
	switch n := b.count(); {
	case b.Text != "":
		return v.n("inbox.found", n)
	case b.Group != "":
		return v.n("inbox.collective", n)
	case b.View != inbox.Waiting || n == 0:
		return v.t("inbox.title." + b.Box)
	case b.Box == inbox.In && b.Emergency > 0:
		return v.n("inbox.waiting.emergency", n, "emergency", b.Emergency)
	default:
		return v.n("inbox.waiting."+b.Box, n)
	}
}

func (v *visit) doorChips(b boxView) []ui.NavItem {
	if len(b.Counts) < 2 || b.Text+b.Group != "" {
		return nil
	}
	chips := []ui.NavItem{{Href: v.boxURL("", b.View), Label: v.t("handoff.all"), Current: b.Door == ""}}
	for _, door := range inbox.Doors[b.Box] {
		if n, open := b.Counts[door]; open {
			chips[0].Count += n
			chips = append(chips, ui.NavItem{Href: v.boxURL(door, b.View), Label: v.code("inbox.door", door), Count: n, Current: door == b.Door})
		}
	}
	return chips
}

// otherViews lead from what waits to what does not, and back.
func (v *visit) otherViews(b boxView) (links []ui.Act) {
	for _, view := range map[string][]string{inbox.In: {inbox.Waiting, inbox.Ongoing, inbox.Ended}, inbox.Out: {inbox.Waiting, inbox.Ended}}[b.Box] {
		if view != b.View || b.isFiltered() {
			links = append(links, ui.Leave(v.boxURL(b.Door, view), v.t("inbox.view."+b.Box+"."+view)))
		}
	}
	return links
}

// waysToEnter are the forms for what comes by telephone or on paper, or for several people at once.
func (v *visit) waysToEnter(b boxView) (acts []ui.Act) {
	for _, way := range []struct{ box, door, href, label string }{
		{inbox.In, inbox.Home, "/permintaan/baru", "requests.new"},
		{inbox.In, inbox.Partner, "/kiriman/baru", "inbound.paper"},
		{inbox.In, inbox.Complaints, "/pengaduan/baru", "complaint.new"},
		{inbox.Out, inbox.Balai, "/rujukan/kolektif", "collective.title"},
	} {
		if way.box == b.Box && (b.Door == "" || b.Door == way.door) && v.opens(way.href) {
			acts = append(acts, ui.GoTo(way.href, v.t(way.label)))
		}
	}
	return acts
}

// An itemGroup is the rows under one heading.
type itemGroup struct {
	title, kind string
	items       []inbox.Item
}

func (v *visit) itemGroups(b boxView) (groups []itemGroup) {
	for _, it := range b.Items.Items {
		g := itemGroup{title: v.t("inbox.group." + it.State)}
		if it.State == inbox.Waiting && it.Urgency == casework.Within24h {
			g = itemGroup{title: v.t("inbox.group.emergency"), kind: ui.Urgent}
		} else if it.State == inbox.Waiting && it.Urgency != "" {
			g = itemGroup{title: v.t("inbox.group.urgent"), kind: ui.Wait}
		}
		if len(groups) == 0 || groups[len(groups)-1].title != g.title {
			groups = append(groups, g)
		}
		groups[len(groups)-1].items = append(groups[len(groups)-1].items, it)
	}
	return groups
}

func (v *visit) itemTitle(it inbox.Item) string {
	switch {
	case it.Secret:
		return v.t("handoff.secret")
	case it.Door == inbox.Complaints:
		return v.t("inbox.complaint." + cmp.Or(it.Topic, "lainnya"))
	case it.Type == "prepared" && it.Handoff != "":
		return v.t("inbox.answer", "balai", balaiWords(it.Balai))
	case it.Type == "prepared":
		return v.t("prepared.offer", "balai", cmp.Or(it.Words, balaiWords(it.Balai)))
	}
	return cmp.Or(it.Name, v.t("inbox.unnamed."+it.Type))
}

// itemLine says who it is, by which door it came, by when it is due, and what to do.
func (v *visit) itemLine(it inbox.Item) (title string, p ui.LineProps) {
	if it.Sex == casework.NotYet {
		it.Sex = ""
	}
	p = ui.LineProps{Href: it.Path, What: it.Words, Door: v.code("inbox.door", it.Door), Late: v.isLate(it.Errand)}
	p.Note = words.Dotted(joinNonEmpty(v.code("sex", it.Sex), v.yearsOld(it.Age)), v.requestNumbers(it.Number, it.Askers))
	p.DoorNote = cmp.Or(it.Party, spokenBalai(it.Balai), v.code("complaint.way", it.Way))
	switch {
	case it.Secret:
		p.Href = ""
	case it.Type == "handoff":
		p.Href = "/rujukan/" + it.ID
	case it.Type == "prepared":
		p.What = ""
	}
	if it.NeedsBed {
		p.What = v.t("handoff.bed.asked")
	} else if it.Reason != "" {
		p.What = words.Reason(v.ctx, it.Reason)
	}
	if p.When, p.WhenNote = v.errandWhen(it.Errand); it.State == inbox.Ended {
		p.WhenNote = words.ShortDate(v.ctx, cmp.Or(it.Closed, it.Since))
	} else if p.Act = ui.GoTo(it.Path, v.errandAct(it.Errand)); it.Urgency == casework.Within24h && it.Kind != "" {
		p.Act = p.Act.Filled()
	}
	return v.itemTitle(it), p
}

// itemStatus says how far something is, unless it just waits for its first answer.
func (v *visit) itemStatus(it inbox.Item) string {
	switch it.Kind {
	case waits.RequestWaits, waits.RequestComplains, waits.OwedToPartner + district.OwesAnswer:
		return ""
	case waits.ToAnswer:
		if it.Status == "offered" {
			return ""
		}
	}
	switch {
	case it.Kind != "" && (it.Type == "request" || it.Type == "referral"):
		return v.code("errand", it.Kind)
	case it.Type == "request" && it.Balai != "" && it.Status == request.Passed:
		return v.t("requests.at", "balai", spokenBalai(it.Balai))
	case it.Type == "request" && slices.Contains(request.States, it.Status):
		return v.code("requests.state", it.Status)
	}
	lists := map[string]string{
		"request": "requests.outcome", "referral": "inbound.stage", "handoff": "handoff.stage",
		"question": "around.answer", "letter": "outside.state", "prepared": "prepared.state",
	}
	return v.code(lists[it.Type], it.Status)
}
