package publicrequestui

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"

	"serasi/node/domain"
	"serasi/node/office/inbox"
	"serasi/node/office/publicrequest"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/referrals/partnerintake"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/requestparts"
	"serasi/node/web/ui"
)

func inboxRoutes(r router) {
	calls := "listInbox searchInbox listPublicRequests listPublicRequestsCSV listInbound listInboundCSV listComplaints listHandoffs"
	r.Page("GET /kotak", (*pageRequest).inboxPage, calls, access.AnswerRequests, domain.PrepareAnswer, domain.ReadReport)
	r.Page("POST /kotak", (*pageRequest).inboxPage, "searchInbox", access.AnswerRequests, domain.PrepareAnswer, domain.ReadReport)
	r.Page("GET /direktori/keluar", (*pageRequest).inboxPage, "listSent listOutside", domain.PrepareAnswer, domain.Find, domain.SetUp)
	r.Page("GET /pertanyaan", (*pageRequest).inboxPage, "listHeard", domain.PrepareAnswer)
}

// pastDue is the word in the address for what is past its deadline.
const pastDue = "lewat"

func (v *pageRequest) inboxQuery() inbox.Query {
	q := inbox.Query{
		Box:     map[string]string{paths.SentList: inbox.Out, paths.Questions: inbox.Questions}[v.Request.URL.Path],
		Channel: v.Query("pintu"), View: v.Query("lihat"), Status: v.Query("keadaan"), Network: v.Query("jaringan"),
		Partner: domain.BalaiCode(v.Query("mitra")), Other: domain.BalaiCode(v.Query("balai")), Staff: domain.UserID(v.Query("oleh")),
		Text: cmp.Or(v.Form().Trim("nomor"), v.Query("nomor")), Group: v.Query("kelompok"), Cursor: v.Query("dari"), Limit: web.PerPage,
	}
	if posted := v.Form().Value("dari"); posted != "" { // a search is posted, so that no name stands in an address
		q.Cursor = posted
	}
	if due := v.Query("tenggat"); due == pastDue {
		q.Late = true
	} else if days, err := strconv.Atoi(cmp.Or(due, "0")); err == nil {
		q.Within = days
	} else {
		q.Within = -1 // refused with the words for a wrong number
	}
	if q.Text != "" {
		q.Channel = ""
	}
	return q.Filled()
}

// A boxView is a page of the inbox, or of what was sent.
type boxView struct {
	inbox.Query
	inbox.Items
	cases []domain.Card // that the request with the number searched for has become
	staff []domain.Colleague
}

// othersInGroup counts the people of a collective referral whom the list leaves out. The list is shown even if that fails.
func (v *pageRequest) othersInGroup(id string) int {
	group, err := v.Handoffs.Group(v.Ctx, v.By, id)
	v.WarnIf(err, "the others of a group could not be counted")
	return group.Others
}

func (v *pageRequest) inboxPage() (err error) {
	b := boxView{Query: v.inboxQuery()}
	switch {
	case b.Box == inbox.Out && !v.WantsTable() && v.May(access.Watch) && !v.May(domain.PrepareAnswer):
		return v.Redirect(paths.OpenHandoffs) // this list would be empty for an IT admin, whatever is open
	case v.WantsTable() && b.Channel == inbox.Home:
		state := cmp.Or(b.Status, map[string]string{inbox.Waiting: publicrequest.Waiting, inbox.Ended: publicrequest.Answered}[b.View])
		return v.TakeAway(v.Requests.Table(v.Ctx, v.By, publicrequest.Query{State: state, Network: b.Network}, v.Lang))
	case v.WantsTable() && v.Query("pintu") == inbox.Partner:
		filter := cmp.Or(b.Status, map[string]string{inbox.Waiting: "owed"}[b.View])
		return v.TakeAway(v.Intake.Table(v.Ctx, v.By, partnerintake.Query{Filter: filter, Partner: b.Partner, Number: b.Text}, v.Lang))
	}
	services := inbox.Services{
		Requests: v.Requests, District: v.Intake, Registers: v.Registers, Directory: v.Directory,
		Partners: v.Partners, Handoffs: v.Handoffs, TaskIndex: v.Tasks,
	}
	if b.Items, err = services.List(v.Ctx, v.By, b.Query); err != nil {
		return err
	}
	if b.cases, err = v.casesWithRequestNumber(b.Text); err != nil {
		return err
	}
	if _, open := b.Counts[inbox.Balai]; open {
		b.staff = v.Colleagues()
	}
	page := ui.PageProps{Title: v.T("inbox.title." + b.Box), OwnHead: true}
	if b.Box != inbox.In {
		return v.ShowAmongOthers(page, inboxBody(v, b))
	}
	return v.Show(page, inboxBody(v, b))
}

// boxURL is another channel or view of this box, without the filters.
func (v *pageRequest) boxURL(channel, view string) string {
	q := url.Values{}
	if channel != "" {
		q.Set("pintu", channel)
	}
	if view != inbox.Waiting {
		q.Set("lihat", view)
	}
	return paths.WithQuery(v.Request.URL.Path, q)
}

func (b boxView) count() (n int) {
	for channel, count := range b.Counts {
		if b.Channel == "" || channel == b.Channel {
			n += count
		}
	}
	return n
}

func (b boxView) isFiltered() bool {
	return b.Status+b.Network+b.Group+string(b.Partner)+string(b.Other)+string(b.Staff) != "" || b.Late || b.Within != 0
}

func (v *pageRequest) boxHeading(b boxView) string {
	switch n := b.count(); {
	case b.Text != "":
		return v.N("inbox.found", n)
	case b.Group != "":
		return v.N("inbox.collective", n)
	case b.View != inbox.Waiting || n == 0:
		return v.T("inbox.title." + b.Box)
	case b.Box == inbox.In && b.Emergency > 0:
		return v.N("inbox.waiting.emergency", n, "emergency", b.Emergency)
	default:
		return v.N("inbox.waiting."+b.Box, n)
	}
}

func (v *pageRequest) channelChips(b boxView) []ui.NavItem {
	if len(b.Counts) < 2 || b.Text+b.Group != "" {
		return nil
	}
	chips := []ui.NavItem{{Href: v.boxURL("", b.View), Label: v.T("handoff.all"), Current: b.Channel == ""}}
	for _, channel := range inbox.Channels[b.Box] {
		if n, open := b.Counts[channel]; open {
			chips[0].Count += n
			chips = append(
				chips, ui.NavItem{Href: v.boxURL(channel, b.View), Label: v.Code("inbox.door", channel), Count: n, Current: channel == b.Channel},
			)
		}
	}
	return chips
}

// otherViews lead from what waits to what does not, and back.
func (v *pageRequest) otherViews(b boxView) (links []ui.Act) {
	for _, view := range map[string][]string{inbox.In: {inbox.Waiting, inbox.Ongoing, inbox.Ended}, inbox.Out: {inbox.Waiting, inbox.Ended}}[b.Box] {
		if view != b.View || b.isFiltered() {
			links = append(links, ui.Leave(v.boxURL(b.Channel, view), v.T("inbox.view."+b.Box+"."+view)))
		}
	}
	return links
}

// waysToEnter are the forms for what comes by telephone or on paper, or for several people at once.
func (v *pageRequest) waysToEnter(b boxView) (acts []ui.Act) {
	for _, way := range []struct{ box, channel, href, label string }{
		{inbox.In, inbox.Home, "/permintaan/baru", "requests.new"},
		{inbox.In, inbox.Partner, "/kiriman/baru", "inbound.paper"},
		{inbox.In, inbox.Complaints, "/pengaduan/baru", "complaint.new"},
		{inbox.Out, inbox.Balai, "/rujukan/kolektif", "collective.title"},
	} {
		if way.box == b.Box && (b.Channel == "" || b.Channel == way.channel) && v.Opens(way.href) {
			acts = append(acts, ui.GoTo(way.href, v.T(way.label)))
		}
	}
	return acts
}

// An itemGroup is the rows under one heading.
type itemGroup struct {
	title, kind string
	items       []inbox.Item
}

func (v *pageRequest) itemGroups(b boxView) (groups []itemGroup) {
	for _, it := range b.Items.Items {
		g := itemGroup{title: v.T("inbox.group." + it.State)}
		if it.State == inbox.Waiting && it.Urgency == domain.Within24h {
			g = itemGroup{title: v.T("inbox.group.emergency"), kind: ui.Urgent}
		} else if it.State == inbox.Waiting && it.Urgency != "" {
			g = itemGroup{title: v.T("inbox.group.urgent"), kind: ui.Wait}
		}
		if len(groups) == 0 || groups[len(groups)-1].title != g.title {
			groups = append(groups, g)
		}
		groups[len(groups)-1].items = append(groups[len(groups)-1].items, it)
	}
	return groups
}

// itemStatus says how far something is, unless it just waits for its first answer.
func (v *pageRequest) itemStatus(it inbox.Item) string {
	switch it.Kind {
	case publicrequest.RequestWaits, publicrequest.RequestComplains, partnerintake.OwedToPartner + partnerintake.OwesAnswer:
		return ""
	case tasklist.ToAnswer:
		if it.Status == "offered" {
			return ""
		}
	}
	switch {
	case it.Undelivered:
		return v.T("handoff.stage.queued")
	case it.Kind != "" && (it.Type == "request" || it.Type == "referral"):
		return v.Code("errand", it.Kind)
	case it.Type == "request" && it.Balai != "" && it.Status == publicrequest.Passed:
		return v.T("requests.at", "balai", v.SpokenBalai(it.Balai))
	case it.Type == "request" && slices.Contains(publicrequest.States, it.Status):
		return v.Code("requests.state", it.Status)
	}
	lists := map[string]string{
		"request": "requests.outcome", "referral": "inbound.stage", "handoff": "handoff.stage",
		"question": "around.answer", "letter": "outside.state", "prepared": "prepared.state",
	}
	return v.Code(lists[it.Type], it.Status)
}

// stageOfOptions are the stages that a list may be narrowed to.
func (v *pageRequest) stageOfOptions() []ui.Option {
	all := []string{
		"queued", "offered", "asked", "waitlisted", "accepted", "planned", "departed", "arrived", "cancelling",
		"in-service", "on-hold", "reported", "unreconciled",
		"declined", "redirected", "withdrawn", "expired", "cancelled", "lapsed", "received", "closed", "rejected",
	}
	return web.WithBlank(v.T("handoff.all"), v.Options("handoff.stage", all...))
}

func (v *pageRequest) handoffOptions(list []inbox.Item) (options []ui.Option) {
	for _, it := range list {
		if it.Type == "handoff" {
			label := i18n.Dotted(requestparts.ItemTitle(v.PageRequest, it), it.Number, v.SpokenBalai(it.Balai))
			options = append(options, ui.Option{Value: it.ID, Label: label})
		}
	}
	return options
}

// dueWithinOptions are the deadlines that the list may be narrowed to.
func (v *pageRequest) dueWithinOptions() []ui.Option {
	out := []ui.Option{{Label: v.T("handoff.all")}, {Value: pastDue, Label: v.T("handoff.deadline.over")}}
	for _, days := range []int{1, 3, 7} {
		out = append(out, ui.Option{Value: strconv.Itoa(days), Label: v.N("handoff.deadline.within", days)})
	}
	return out
}

// casesWithRequestNumber finds the case that a request has become, also after the request was deleted.
func (v *pageRequest) casesWithRequestNumber(text string) ([]domain.Card, error) {
	number, whole := publicrequest.WholeNumber(text)
	if !whole || !v.May(domain.Find) {
		return nil, nil
	}
	page, err := v.Cases.List(v.Ctx, v.By, domain.Query{Text: number})
	return page.Items, err
}
