package web

import (
	"slices"
	"strconv"
	"strings"

	"serasi/node/casework"
	"serasi/node/directory"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// mostChoices is how many balai stand on the page before the rest is folded.
const mostChoices = 3

// A referView is the advice for a case as the page Rujuk shows it.
type referView struct {
	directory.Advice
	connected []directory.Choice // the best first
	chosen    int                // index in connected, or -1
	marks     []ui.Mark
}

func (v *visit) showRefer(f *ui.Form, a directory.Advice) error {
	all, err := v.cfg.Directory.All(v.ctx, v.by)
	if err != nil {
		return err
	}
	r := referView{Advice: a}
	r.connected = slices.DeleteFunc(slices.Clone(a.Choices), func(c directory.Choice) bool { return !c.Connected })
	r.chosen = slices.IndexFunc(r.connected, func(c directory.Choice) bool { return f.Has("to", string(c.Code)) })
	for i, c := range r.best() {
		r.marks = withMark(r.marks, balaiIn(all, c.Code), ui.Mark{Label: strconv.Itoa(i + 1)})
	}
	r.marks = withMark(r.marks, balaiIn(all, v.cfg.Balai), ui.Mark{Label: v.t("refer.map.you"), Here: true})
	return v.show(ui.PageProps{Title: v.t("refer.title"), Head: v.t("refer.heading"), Form: f}, referBody(v, f, r))
}

func (r referView) best() []directory.Choice { return r.connected[:min(len(r.connected), mostChoices)] }

// consented reports whether the page need not ask for a consent.
func (r referView) consented(f *ui.Form) bool {
	return r.chosen >= 0 && r.connected[r.chosen].Consent && !givesConsent(f) && f.Value("basis") == "" && !f.Bad()
}

// choiceReasons say why a balai stands where it stands. They leave out what the number of
// free places beside them says already.
func (v *visit) choiceReasons(c directory.Choice) (reasons []ui.Reason) {
	for i, text := range slices.Concat(c.Why, c.But) {
		if strings.Contains(text, "does not answer") {
			reasons = append(reasons, ui.Reason{Text: v.silenceWords(c), Against: true})
		} else if !strings.Contains(text, "free place") {
			reasons = append(reasons, ui.Reason{Text: v.shortReason(text), Against: i >= len(c.Why)})
		}
	}
	if c.Stale && c.Total > 0 {
		reasons = append(reasons, ui.Reason{Text: v.t("refer.stale"), Against: true})
	}
	if c.Consent {
		reasons = append(reasons, ui.Reason{Text: v.t("refer.consented.short")})
	}
	return append(reasons, v.registerReasons(c)...)
}

// proposalWords say why a balai is chosen before anybody has chosen, as long as it is.
func (v *visit) proposalWords(r referView) string {
	if r.chosen < 0 || r.connected[r.chosen].Code != r.Proposed {
		return ""
	}
	why := v.display.Lang.Words(r.Because)
	if strings.Contains(r.Because, ": ") { // it ends in codes
		why = v.shortReason(r.Because)
	}
	return v.t("refer.proposed", "balai", r.connected[r.chosen].Name, "why", why)
}

// whereWords say in which town a balai is, and how far that is from here.
func (v *visit) whereWords(c directory.Choice) string {
	if c.Distance == 0 {
		return shortTown(c.Location)
	}
	return joinNonEmpty(shortTown(c.Location), v.t("refer.distance", "km", words.Of(v.ctx).Int(c.Distance)))
}

func (v *visit) silenceWords(c directory.Choice) string {
	if c.Heard.IsZero() {
		return v.t("refer.silent")
	}
	return v.t("refer.silent.since", "when", v.nearMoment(c.Heard))
}

func (v *visit) silenceAdvice(c directory.Choice) string {
	if c.Phone == "" {
		return v.t("refer.silent.more")
	}
	return words.Sentences(v.t("refer.silent.more"), v.t("directory.phone")+": "+c.Phone)
}

// shortReason says a reason of directory.Choice in two or three words, so that a balai takes
// one line. A reason without short words is said in full.
func (v *visit) shortReason(reason string) string {
	kind, what, _ := strings.Cut(reason, ": ")
	if kind == "can do" {
		return v.capabilityWords(strings.Split(what, ", "))
	}
	if short := "refer.why." + kind; v.knows(short) {
		return strings.TrimSpace(v.t(short) + " " + v.reasonSubjects(what))
	}
	return v.display.Lang.Words(reason)
}

// reasonSubjects names the components or clusters that a reason lists by their codes.
func (v *visit) reasonSubjects(codes string) string {
	names := strings.Split(codes, ", ")
	for i, code := range names {
		if cluster, known := casework.ClusterOf(code); known && v.display.Lang == casework.English {
			names[i] = strings.ToLower(cluster.Name.EN)
		} else {
			names[i] = v.code("refer.component", code)
		}
	}
	return strings.Join(names, ", ")
}

// dropsWarning says what of the file may not arrive at a balai.
func (v *visit) dropsWarning(c directory.Choice) string {
	return v.t("refer.drops", "parts", strings.Join(v.codes("refer.dropped", c.Drops), ", "))
}

// letterGist is the text of the letter as it stands above the button, or "" if it takes over two lines.
func letterGist(f *ui.Form) string {
	const twoLines = 200
	if gist := words.Sentences(f.Trim("reason"), f.Trim("wanted")); len(gist) <= twoLines {
		return gist
	}
	return ""
}

// letterFold hides the fields of the letter only if it is complete and short enough to be read without them.
func (v *visit) letterFold(f *ui.Form) ui.FoldProps {
	unread := letterGist(f) == ""
	if f.Trim("reason") == "" || f.Trim("wanted") == "" || faultsInLetter(f) || f.Value("siapan") != "" || unread {
		return ui.FoldProps{Open: true}
	}
	return ui.FoldProps{Note: words.Dotted(v.t("refer.letter.filled"), v.code("handoff.kind", f.Value("kind")))}
}

// faultsInLetter reports whether something is wrong beside the choices that stand above the letter.
func faultsInLetter(f *ui.Form) bool {
	unanswered := func(x casework.Fault) bool { return x.Field == "to" || x.Field == bedField && f.Value(bedField) == "" }
	return f.Words != "" || len(slices.DeleteFunc(slices.Clone(f.Faults), unanswered)) > 0
}

// sendLabel is the label with an id for whoever signs.
func (v *visit) sendLabel(id string) string {
	if v.may(casework.Offer) {
		return v.t(id)
	}
	return v.t("prepared.ask")
}
