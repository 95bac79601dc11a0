package handoffui

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// notNow is the choice that leaves a person out of a step.
const notNow = "later"

// luggageFields are the fields of the handover record that the sender fills in for each person.
// The medicines are not among them, because a copy of the chart goes out of date.
var luggageFields = []string{"belongings", "documents"}

// senderFields are all the fields of the record that the sender fills in.
var senderFields = append([]string{"handedBy"}, luggageFields...)

// fillGroup puts what is known into the fields that f lacks.
func (v *pageRequest) fillGroup(f *ui.Form, g *groupView) (err error) {
	if g.phase == referral.PhaseAnswer {
		g.own, err = v.Directory.Profile(v.Ctx, v.By)
	}
	switch {
	case err != nil || len(g.rows) == 0:
		return err
	case g.phase == referral.PhaseAnswer:
		return v.fillGroupAnswer(f, g)
	case g.phase == referral.PhaseDeparture:
		return v.fillGroupDeparture(f, g)
	}
	v.fillGroupArrival(f, g)
	return nil
}

func (v *pageRequest) fillGroupAnswer(f *ui.Form, g *groupView) error {
	g.workers = v.carers(f, g.rows[0].ID)
	for i, row := range g.rows {
		g.rows[i].proposed = row.Stage == "offered" && slices.Contains(row.Actions, "accept")
		if p := waitingProposal(row.Handoff); p != nil && p.What.Act != "accept" { // one press must not overrule a colleague
			g.rows[i].proposed = false
		}
		v.fillProposed(f, row)
		if !row.ArrivedBefore.IsZero() { // they live here, and keep their lead
			own := ui.NewForm(nil)
			v.carers(own, row.ID)
			f.Set(row.field("worker"), own.Value("worker"))
		}
	}
	return v.openUnread(g.rows)
}

// openUnread tells the sender that its offers were read. Each is a write, and those that run at once share their commits.
func (v *pageRequest) openUnread(rows []groupRow) error {
	var opens errgroup.Group
	for _, row := range rows {
		if row.Ticks.Read.IsZero() {
			opens.Go(func() error {
				_, err := v.openHandoff(v.Ctx, v.By, row.ID)
				return err
			})
		}
	}
	return opens.Wait()
}

// fillGroupDeparture proposes the people of the earliest planned journey, or everybody if none is planned.
func (v *pageRequest) fillGroupDeparture(f *ui.Form, g *groupView) error {
	var next referral.Handoff
	for _, row := range g.rows {
		if !row.Planned.IsZero() && (next.Planned.IsZero() || row.Planned.Before(next.Planned)) {
			next = row.Handoff
		}
	}
	for i, row := range g.rows {
		summary, err := v.travellerSummary(row.Handoff)
		if err != nil {
			return err
		}
		known := knownRecord(summary)
		planned, _ := plannedRecord(row.Handoff)
		for _, key := range luggageFields {
			f.Set(row.field("form."+key), cmp.Or(planned[key], known[key]))
		}
		g.rows[i].proposed = row.Planned.Equal(next.Planned)
	}
	// A plan's text may be about one person, so it is repeated only for those who have it already.
	travellers := sliceutil.Filter(g.rows, isProposed)
	f.Set("text", sharedValue(travellers, func(h referral.Handoff) string {
		_, text := plannedRecord(h)
		return text
	}))
	f.Set("form.handedBy", next.LastNote(referral.NotePlanned).Escort)
	v.fillDepartureTime(f, next.Planned)
	return nil
}

// fillGroupArrival proposes those who have departed, or everybody if no departure was recorded.
func (v *pageRequest) fillGroupArrival(f *ui.Form, g *groupView) {
	hasSetOut := func(h referral.Handoff) bool { return journey.Of(h).Place.HasLeftSender() }
	anySetOut := slices.ContainsFunc(g.Handoffs, hasSetOut)
	for i, row := range g.rows {
		isExpected := hasSetOut(row.Handoff) || !anySetOut && row.Stage == "accepted"
		g.rows[i].proposed = isExpected && !row.Died && !journey.FollowsReturn(row.Handoff)
		fillStatements(f, row.field(""), row.Handoff)
	}
	expected := sliceutil.Filter(g.rows, isProposed)
	f.Set("form.handedBy", sharedValue(expected, func(h referral.Handoff) string { return departureRecord(h)["handedBy"] }))
	v.fillTimeAndPlace(f, journey.StandingArrival(g.rows[0].Handoff))
}

// sharedValue is empty unless all rows have the same.
func sharedValue(rows []groupRow, of func(referral.Handoff) string) (shared string) {
	for i, row := range rows {
		value := of(row.Handoff)
		if i > 0 && value != shared {
			return ""
		}
		shared = value
	}
	return shared
}

func (v *pageRequest) saveGroup(page referral.Phase) error {
	g, err := v.Handoffs.Group(v.Ctx, v.By, v.Part("group"))
	if err != nil {
		return err
	}
	f, phase := v.Form(), page
	if page == referral.PhaseDeparture && f.Value("jadwal") == "1" {
		phase = referral.PhasePlan
	}
	v.resolveGroupAnswers(f, g, page)
	if f.Bad() {
		return v.showGroup(f, page)
	}
	step, err := v.readGroupStep(f, g, phase)
	if err == nil {
		_, err = v.Handoffs.ActOnGroup(v.Ctx, v.By, g.ID, phase, step)
	}
	if faults := domain.FieldErrors(err); len(faults) > 0 { // whatever its kind, it says whom it concerns
		err = domain.JoinFieldErrors(faults...)
	}
	again := func(f *ui.Form) error { return v.showGroup(f, page) }
	return v.Finish(f, err, again, v.pageAfterGroup(phase, g), v.N("group.done."+string(phase), len(step.People)))
}

// resolveGroupAnswers turns the ticks of those who were chosen into the texts of their records. It puts faults into f.
func (v *pageRequest) resolveGroupAnswers(f *ui.Form, g referral.HandoffGroup, page referral.Phase) {
	v.resolveNone(f, "form.belongings", nothingBrought)
	anybodyChosen := false
	for _, h := range g.Handoffs {
		prefix := referral.PersonField(h.ID) + "."
		if act := f.Value(prefix + "act"); act == "" || act == notNow {
			continue
		}
		anybodyChosen = true
		switch {
		case page == referral.PhaseAnswer && overlooksProposal(h, f.Value(prefix+"act"), f.Value(prefix+seenField)):
			f.AddFault(prefix+"act", v.T("proposed.unseen"))
		case page == referral.PhaseAnswer && hasLostProposal(h, f.Value(prefix+seenField)):
			f.AddFault(prefix+"act", v.T("proposed.gone"))
		case page == referral.PhaseAnswer:
			v.questionRefusal(f, prefix)
		case page == referral.PhaseDeparture:
			v.resolveNone(f, prefix+"form.belongings", nothingBrought)
			v.questionDepartureTime(f, h)
		case page == referral.PhaseArrival && h.Awaits(page):
			v.resolveReceipt(f, prefix, h)
			v.questionHandoverTime(f, h)
		}
	}
	if !anybodyChosen {
		f.Words = v.T("group.unanswered")
	}
}

func (v *pageRequest) readGroupStep(f *ui.Form, g referral.HandoffGroup, phase referral.Phase) (step referral.GroupStep, err error) {
	step.All = v.readStep(f, stepLink{Act: phase.Acts()[0]})
	step.All.Expected, _ = time.ParseInLocation(time.DateOnly, f.Date("expected"), v.Zone) // no day is refused as missing
	if phase == referral.PhasePlan {
		step.When = v.typedTime(f, "day")
	}
	for _, h := range g.Handoffs {
		own := f.Under(referral.PersonField(h.ID) + ".")
		p := referral.GroupPerson{Handoff: h.ID, Act: own.Value("act"), Said: ui.Read[referral.StepInput](own, "text", "worker", "separation")}
		p.Said.Form = recordOf(own)
		switch {
		case p.Act == "" || p.Act == notNow:
			continue
		case phase == referral.PhasePlan:
			p.Said.Text, err = v.planText(own, h, step.All.Text)
		case p.Act == "accept":
			p.Said.Conditional = p.Said.Text != ""
		case p.Act == "receive" && step.All.Form["handedBy"] == "":
			p.Said.Form["handedBy"] = departureRecord(h)["handedBy"]
		default:
			p.Said.Worker = ""
		}
		if err != nil {
			return step, err
		}
		v.readRefusal(own, &p)
		step.People = append(step.People, p)
	}
	return step, nil
}

// sharedFields are the fields that are typed once, by the field of a person's fault.
var sharedFields = map[string]string{
	"reason": "reason", "expected": "expected", "worker": "worker", "day": "day", "when": "day", "at": "day", "text": "text",
	"escort": "form.handedBy", "form.handedBy": "form.handedBy", "form.time": "clock", "form.place": "form.place",
	"form.receivedBy": "form.receivedBy", "form.witness": "form.witness",
	"form.belongings": "form.belongings", fieldSureOfTime: fieldSureOfTime,
}

// placeGroupFaults shows a fault of a shared field once, and every other with the name of its person.
func placeGroupFaults(f *ui.Form, g groupView) {
	var placed []domain.FieldError
	for _, x := range f.FieldErrors {
		for _, row := range slices.Concat(g.rows, g.others) {
			rest, own := strings.CutPrefix(x.Field, referral.PersonField(row.ID))
			if !own {
				continue
			}
			shared := sharedFields[strings.TrimPrefix(rest, ".")]
			correctsList := shared == "form.belongings" && !lacksBelongings(row)
			if shared != "" && f.Trim(x.Field) == "" && !correctsList {
				x.Field = shared
				break
			}
			x.Words = row.who + ": " + x.Words
			if rest == "" {
				x.Field = row.field("act")
			}
		}
		if !slices.Contains(placed, x) {
			placed = append(placed, x)
		}
	}
	f.FieldErrors = placed
}
