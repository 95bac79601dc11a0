package journeys

import (
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"serasi/node/care/shift"
	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/office/inbox"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/carepages"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
)

func (w *world) breach(p *person, format string, args ...any) {
	w.Helper()
	if !p.isWrong {
		w.Errorf("day %d, after %q: %s", w.today, p.done, fmt.Sprintf(format, args...))
	}
	p.isWrong = true
}

// round is the nurse's roll call and medicine round.
func (b *balai) round() map[domain.CaseID]shift.Resident {
	var house shift.DormitoryShift
	b.Must(nurse, http.MethodGet, "/houses/"+string(b.house.ID)+"/shift", nil, &house)
	rows := map[domain.CaseID]shift.Resident{}
	for _, row := range house.Residents {
		rows[row.Person.Case] = row
	}
	return rows
}

// whole reads all pages of a list.
func whole[T any](b *balai, login, path string) (all []T) {
	for cursor := ""; ; {
		var page domain.Page[T]
		b.Must(login, http.MethodGet, path+"&cursor="+url.QueryEscape(cursor), nil, &page)
		all = append(all, page.Items...)
		if cursor = page.Next; cursor == "" {
			return all
		}
	}
}

// lists are what the staff of one balai read on one morning.
type lists struct {
	*balai
	rows  map[domain.CaseID]shift.Resident
	tasks map[string][]todo.TaskItem // by login
}

func (b *balai) read() lists {
	l := lists{balai: b, rows: b.round(), tasks: map[string][]todo.TaskItem{}}
	for _, login := range []string{nurse, lead, head} {
		l.tasks[login] = whole[todo.TaskItem](b, login, "/errands?limit=200")
	}
	return l
}

// has reports whether a user has a task of one of these kinds that names her.
func (l lists) has(login string, p *person, kinds ...string) bool {
	return slices.ContainsFunc(l.tasks[login], func(e todo.TaskItem) bool {
		return e.Name == nameOf(p.number) && slices.Contains(kinds, e.Kind)
	})
}

func (w *world) check() {
	from, to := w.checkSender(), w.destination.read()
	for _, p := range w.people {
		row, isListed := to.rows[p.cases[w.destination]]
		w.checkPresence(p, w.destination, row, isListed)
		w.checkDisagreement(p, from, to)
		w.checkOnTheRoad(p, from, to)
	}
	w.checkCarePages(w.destination)
	w.checkTurns(from)
	w.checkTurns(to)
}

func (w *world) checkSender() lists {
	from := w.sender.read()
	for _, p := range w.people {
		row, isListed := from.rows[p.cases[w.sender]]
		w.checkPresence(p, w.sender, row, isListed)
		isOverruled := p.paperwork == handover && p.sender == isBack && w.today == eventDays[len(p.done)]
		isNurseTold := slices.ContainsFunc(from.tasks[nurse], func(e todo.TaskItem) bool { return e.Kind == tasklist.ReturnOverruled })
		isLeadTold := slices.ContainsFunc(from.tasks[lead], func(e todo.TaskItem) bool {
			return e.Kind == tasklist.ReturnOverruled && e.Handoff == p.transfer
		})
		if isOverruled && !(isNurseTold && isLeadTold) {
			w.breach(p, "a handover has overruled her return, and nurse and lead are not both told")
		}
	}
	w.checkCarePages(w.sender)
	return from
}

// checkPresence demands that a balai counts her as present, and offers her dose, exactly if it should.
func (w *world) checkPresence(p *person, b *balai, row shift.Resident, isListed bool) {
	s, hasHer := w.stayAt(p, b)
	should := hasHer && !s.isAbsent && !s.hasEnded
	isPresent := isListed && row.Person.Away == nil
	switch {
	case isPresent != should:
		w.breach(p, "the roll call of %s says present: %t", b.Code, isPresent)
	case should && !offersDose(row) && !asksFirst(row):
		w.breach(p, "she is at %s, whose round neither offers her dose nor asks about it", b.Code)
	case !should && isListed && offersDose(row):
		w.breach(p, "she is not at %s, whose round offers her dose", b.Code)
	case !should && carepages.HasNextDose(row):
		w.breach(p, "she is not at %s, which names her next dose", b.Code)
	case !hasHer && isListed && row.Journey == nil:
		w.breach(p, "her row at %s does not lead to the transfer", b.Code)
	}
}

func offersDose(row shift.Resident) bool {
	return slices.ContainsFunc(row.Medicines.Rounds, func(r shift.MedicineRound) bool {
		return slices.ContainsFunc(r.Doses, func(d shift.RoundDose) bool { return d.Slot.Offered })
	})
}

// asksFirst reports whether the round asks what was given during an absence.
func asksFirst(row shift.Resident) bool {
	return !row.Medicines.Status.BackAt.IsZero() || row.Medicines.Status.Sheet != ""
}

func (w *world) checkDisagreement(p *person, from, to lists) {
	if p.isHeld || p.isDead() {
		return
	}
	isAtBoth := p.isAtSender() && p.isAtDestination()
	for _, l := range []lists{from, to} {
		said := l.rows[p.cases[l.balai]].Journey
		if warns := said != nil && said.Balai != ""; warns != isAtBoth {
			w.breach(p, "she is present at both balai: %t, and the round of %s warns: %t", isAtBoth, l.Code, warns)
		}
	}
	if isAsked := to.has(lead, p, tasklist.ToConfirmReturn); isAsked != isAtBoth {
		w.breach(p, "she is present at both balai: %t, and the destination has the task: %t", isAtBoth, isAsked)
	}
}

// checkOnTheRoad demands that the sender's lead and nurse look for her, unless the destination still expects her.
func (w *world) checkOnTheRoad(p *person, from, to lists) {
	isSought := from.has(lead, p, tasklist.ToLocate) && from.has(nurse, p, tasklist.ToLocate)
	isExpected := p.isOpen() && to.has(lead, p, tasklist.Travels, tasklist.ToAgreeToCancel)
	destinationKnowsMore := p.isOpen() && (p.destination != p.heardBySender || p.sender != p.heardByDestination)
	switch {
	case !p.isOnTheRoad() && from.has(lead, p, tasklist.ToLocate):
		w.breach(p, "she is not on the road, and the sender is asked where she is")
	case p.isOnTheRoad() && !isSought && !isExpected && !destinationKnowsMore:
		w.breach(p, "she is on the road, and nobody has a task for her")
	case p.isOnTheRoad() && !isSought && w.today > eventDays[len(p.done)]+2 && !from.has(lead, p, tasklist.ArrivalLate):
		w.breach(p, "she has been on the road for days, and the sender has no task for her")
	}
}

// stepTasks are the kinds of task that ask for a step. The others remind of something, or ask for a phone call.
var stepTasks = []string{
	tasklist.ToArrange, tasklist.Travels, tasklist.ToHandOver, tasklist.ToAgreeToCancel, todo.ToTellOfDeath,
	tasklist.NoDeparture, tasklist.ToLocate,
	tasklist.ToConfirmReturn, tasklist.ToBringBack, tasklist.ToOfferAgain, tasklist.Ended + "cancelled", tasklist.Ended + "lapsed",
}

// checkTurns compares whose turn it is. People with the same history have the same pages, so it reads them once.
func (w *world) checkTurns(l lists) {
	browser := w.signIn(l.balai, head)
	defer browser.CloseIdleConnections()
	box := map[*balai]string{w.sender: "/sent", w.destination: "/inbox"}[l.balai]
	items := whole[inbox.Item](l.balai, head, box+"?door=balai&view=all&limit=100")
	for _, p := range w.people {
		item, _ := domain.First(items, func(it inbox.Item) bool { return it.ID == string(p.transfer) })
		w.checkListed(p, l.balai, item)
		history := fmt.Sprint(l.Code, p.done, p.isHeld)
		if w.compared[history] || p.isWrong || p.paperwork == handover {
			continue
		}
		w.compared[history] = true
		document := w.open(browser, l.balai, "/rujukan/"+string(p.transfer))
		page := dom.Text(dom.WithClass(document, "step"))
		isOurs := strings.Contains(page, "Giliran Anda") || strings.Contains(page, ourTurn)
		if hasTask := l.hasStepTask(p); hasTask != isOurs {
			w.breach(p, "%s has a task: %t, and its page says: %s", l.Code, hasTask, page)
		}
		if pageSays := strings.Contains(dom.Text(document), "PM meninggal dunia"); pageSays != saysDied(item) {
			w.breach(p, "the transfer's page at %s says that she has died: %t, and the list differs", l.Code, pageSays)
		}
		if isListed := slices.Contains(stepTasks, item.Kind); p.isOpen() && isListed != isOurs {
			w.breach(p, "the inbox of %s says %q, and its page says: %s", l.Code, item.Kind, page)
		}
		notice := w.noticeOf(browser, l.balai, p)
		if notice != "" && strings.Contains(notice, ourTurn) != isOurs {
			w.breach(p, "the case at %s says %q, and the transfer's page says: %s", l.Code, notice, page)
		}
	}
}

func saysDied(item inbox.Item) bool {
	return item.Status == "died" || slices.Contains(item.Notes, "died")
}

// checkListed demands that the inbox and the sent referrals tell of a death while it stands, and of none that was taken back.
func (w *world) checkListed(p *person, b *balai, item inbox.Item) {
	knowsOfDeath := map[*balai]bool{w.sender: p.deadAtSender, w.destination: p.deadAtDestination}[b]
	diedOnTheRoad := p.sender == departs && p.destination == ""
	switch {
	case item.ID == "":
		w.breach(p, "the list of %s lacks her transfer", b.Code)
	case !p.isDead() && saysDied(item):
		w.breach(p, "she lives, and the list of %s says that she has died", b.Code)
	case knowsOfDeath && (p.isOpen() || diedOnTheRoad) && !saysDied(item):
		w.breach(p, "she has died, and the list of %s says %q", b.Code, item.Status)
	case knowsOfDeath && item.NeedsBed:
		w.breach(p, "she has died, and the list of %s asks for a bed", b.Code)
	}
}

const ourTurn = "Giliran balai ini"

func (l lists) hasStepTask(p *person) bool {
	return slices.ContainsFunc(slices.Concat(l.tasks[lead], l.tasks[head]), func(e todo.TaskItem) bool {
		isOfTransfer := e.Handoff == p.transfer || e.Case == p.cases[l.balai] && strings.HasPrefix(e.Kind, tasklist.Ended)
		return isOfTransfer && slices.Contains(stepTasks, e.Kind)
	})
}

// noticeOf returns what the case's page says of her newest transfer, or "".
func (w *world) noticeOf(browser *http.Client, b *balai, p *person) string {
	page := w.open(browser, b, "/kasus/"+string(p.cases[b]))
	for _, section := range dom.Elements(page, "section") {
		leadsThere := slices.ContainsFunc(dom.Elements(section, "a"), func(a *html.Node) bool {
			return dom.Attr(a, "href") == "/rujukan/"+string(p.transfer)
		})
		if dom.HasClass(section, "notice") && leadsThere {
			return dom.Text(section)
		}
	}
	return ""
}

// signIn signs a user in anew, because the clocks jump past the end of every session.
func (w *world) signIn(b *balai, login string) *http.Client {
	browser := virtual.Client(w.T)
	browser.Jar, _ = cookiejar.New(nil) // fails only for options
	form := url.Values{"login": {login}, "password": {nodetest.Password}, "_kembali": {"/bantuan"}}
	w.fetch(browser, http.MethodPost, b.URL()+"/masuk", form.Encode())
	return browser
}

func (w *world) open(browser *http.Client, b *balai, path string) *html.Node {
	return w.fetch(browser, http.MethodGet, b.URL()+path, "")
}

func (w *world) fetch(browser *http.Client, method, address, form string) *html.Node {
	request, err := http.NewRequestWithContext(w.Context(), method, address, strings.NewReader(form))
	if err != nil {
		w.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	response, err := browser.Do(request)
	if err != nil {
		w.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }()
	page, err := html.Parse(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		w.Fatalf("%s: %s, %v", address, response.Status, err)
	}
	return page
}
