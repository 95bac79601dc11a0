package handoffui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/consentparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/ui"
)

// mostChoices is how many balai stand on the page before the rest is folded.
const mostChoices = 3

// A referView is the advice for a case as the page Rujuk shows it.
type referView struct {
	directory.Advice
	connected []directory.Choice // the best first
	chosen    int                // index in connected, or -1
	marks     []ui.Mark
	lacksSex  bool
	suggested suggestion
	group     []ui.Option // the people of a prepared collective offer that the form changes
}

func (v *pageRequest) showRefer(f *ui.Form, a directory.Advice) error {
	all, err := v.Directory.All(v.Ctx, v.By)
	if err != nil {
		return err
	}
	file, err := v.CaseFile()
	if err != nil {
		return err
	}
	r := referView{Advice: a, lacksSex: caseparts.LacksSex(file)}
	if r.group, err = v.preparedGroup(f); err != nil {
		return err
	}
	if r.suggested, err = v.suggestionOf(a); err != nil {
		return err
	}
	r.connected = slices.DeleteFunc(slices.Clone(a.Choices), func(c directory.Choice) bool { return !c.Connected })
	r.chosen = slices.IndexFunc(r.connected, func(c directory.Choice) bool { return f.Has("to", string(c.Code)) })
	for i, c := range r.best() {
		r.marks = referralparts.WithMark(r.marks, balaiIn(all, c.Code), ui.Mark{Label: strconv.Itoa(i + 1)})
	}
	r.marks = referralparts.WithMark(r.marks, balaiIn(all, v.Balai), ui.Mark{Label: v.T("refer.map.you"), Here: true})
	page := ui.PageProps{Title: v.T("refer.title"), Head: v.T("refer.heading"), Form: f}
	if direction := directionOf(f.Value(directionField)); isOnward(f) {
		page.Head, page.Lead = v.T("handoff.step."+direction), v.T("handoff.step."+direction+".about")
	}
	return v.Show(page, referBody(v, f, r))
}

func (r referView) best() []directory.Choice { return r.connected[:min(len(r.connected), mostChoices)] }

// consented reports whether the page need not ask for a consent.
func (r referView) consented(f *ui.Form) bool {
	return r.chosen >= 0 && r.connected[r.chosen].Consent && !consentparts.GivesConsent(f) && f.Value("basis") == "" && !f.Bad()
}

// choiceReasons say why a balai stands where it stands. They leave out what the number of
// free places beside them says already.
func (v *pageRequest) choiceReasons(c directory.Choice) (reasons []ui.Reason) {
	for i, text := range slices.Concat(c.Why, c.But) {
		if strings.Contains(text, "does not answer") {
			reasons = append(reasons, ui.Reason{Text: v.silenceWords(c), Against: true})
		} else if !strings.Contains(text, "free place") {
			reasons = append(reasons, ui.Reason{Text: v.shortReason(text), Against: i >= len(c.Why)})
		}
	}
	if c.Stale && c.Total > 0 {
		reasons = append(reasons, ui.Reason{Text: v.T("refer.stale"), Against: true})
	}
	if c.Consent {
		reasons = append(reasons, ui.Reason{Text: v.T("refer.consented.short")})
	}
	return append(reasons, v.registerReasons(c)...)
}

// proposalWords say why a balai is chosen before anybody has chosen, as long as it is.
func (v *pageRequest) proposalWords(r referView) string {
	if r.chosen < 0 || r.connected[r.chosen].Code != r.Proposed {
		return ""
	}
	why := v.Say(r.Because)
	if strings.Contains(r.Because, ": ") { // it ends in codes
		why = v.shortReason(r.Because)
	}
	return v.T("refer.proposed", "balai", r.connected[r.chosen].Name, "why", why)
}

// whereWords say in which town a balai is, and how far that is from here.
func (v *pageRequest) whereWords(c directory.Choice) string {
	if c.Distance == 0 {
		return format.ShortTown(c.Location)
	}
	return format.JoinNonEmpty(format.ShortTown(c.Location), v.T("refer.distance", "km", i18n.Of(v.Ctx).Int(c.Distance)))
}

func (v *pageRequest) silenceWords(c directory.Choice) string {
	if c.Heard.IsZero() {
		return v.T("refer.silent")
	}
	return v.T("refer.silent.since", "when", v.NearMoment(c.Heard))
}

// shortReason says a reason of directory.Choice in two or three words, so that a balai takes
// one line. A reason without short words is said in full.
func (v *pageRequest) shortReason(reason string) string {
	kind, what, _ := strings.Cut(reason, ": ")
	if kind == "can do" {
		return referralparts.CapabilityWords(v.PageRequest, strings.Split(what, ", "))
	}
	if short := "refer.why." + kind; v.HasText(short) {
		return strings.TrimSpace(v.T(short) + " " + v.reasonSubjects(what))
	}
	return v.Say(reason)
}

// reasonSubjects names the components or clusters that a reason lists by their codes.
func (v *pageRequest) reasonSubjects(codes string) string {
	names := strings.Split(codes, ", ")
	for i, code := range names {
		if cluster, known := domain.ClusterOf(code); known && v.Lang == domain.English {
			names[i] = strings.ToLower(cluster.Name.EN)
		} else {
			names[i] = v.Code("refer.component", code)
		}
	}
	return strings.Join(names, ", ")
}

// letterGist is the text of the letter as it stands above the button, or "" if it takes over two lines.
func letterGist(f *ui.Form) string {
	const twoLines = 200
	if gist := i18n.Sentences(f.Trim("reason"), f.Trim("wanted")); len(gist) <= twoLines {
		return gist
	}
	return ""
}

// letterFold hides the fields of the letter only if it is complete and short enough to be read without them.
func (v *pageRequest) letterFold(f *ui.Form) ui.FoldProps {
	unread := letterGist(f) == ""
	if f.Trim("reason") == "" || f.Trim("wanted") == "" || faultsInLetter(f) || f.Value("siapan") != "" || unread {
		return ui.FoldProps{Open: true}
	}
	return ui.FoldProps{Note: v.T("refer.letter.filled")}
}

// faultsInLetter reports whether something is wrong beside the choices that stand above the letter.
func faultsInLetter(f *ui.Form) bool {
	isOfChoice := func(x domain.FieldError) bool { return slices.Contains([]string{"to", "kind", bedField}, x.Field) }
	return f.Words != "" || len(slices.DeleteFunc(slices.Clone(f.FieldErrors), isOfChoice)) > 0
}

// sendLabel is the label with an id for whoever signs.
func (v *pageRequest) sendLabel(id string) string {
	if v.May(domain.Offer) {
		return v.T(id)
	}
	return v.T("prepared.ask")
}

// balaiIn finds a balai in the directory. Of one that is not there only the code is known.
func balaiIn(all []directory.Candidate, code domain.BalaiCode) directory.Candidate {
	c, _ := domain.First(all, func(c directory.Candidate) bool { return c.Profile.Code == code })
	c.Profile.Name = cmp.Or(c.Profile.Name, string(code))
	return c
}

// registerReasons say on the page Rujuk how long the list of a workshop is, and whether
// the courses have room.
func (v *pageRequest) registerReasons(c directory.Choice) (reasons []ui.Reason) {
	var waiting, free int
	for _, q := range c.Workshop {
		waiting += q.Waiting
	}
	if len(c.Workshop) == 1 {
		reasons = append(reasons,
			ui.Reason{Text: strings.ToLower(v.T("workshop.title")) + ": " + referralparts.QueueWords(v.PageRequest, c.Workshop[0])})
	} else if len(c.Workshop) > 1 {
		reasons = append(reasons, ui.Reason{Text: v.T("workshop.waiting", "n", waiting)})
	}
	for _, course := range c.Courses {
		free += course.Free
	}
	if free > 0 {
		reasons = append(reasons, ui.Reason{Text: v.T("course.free", "n", free)})
	}
	return reasons
}
