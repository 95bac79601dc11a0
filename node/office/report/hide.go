package report

import (
	"context"
	"slices"

	"serasi/node/domain"
)

// few is the smallest count that may be shown to outsiders: fewer people than
// that can be recognised.
const few = 5

// families are the figures that add up to the first of them.
var families = [][]string{
	{"in", inNew, inAgain, inHandoff},
	{"out", "out.reunified", "out.referred", "out.goal", "out.resigned", "out.left", "out.died", outOther},
	{"sent", "sent.accepted", "sent.declined", "sent.waiting"},
	{"got", "got.accepted", "got.declined", "got.waiting"},
	{toPartners, "partner.sent.accepted", "partner.sent.declined", "partner.sent.waiting"},
	{fromPartners, "partner.got.accepted", "partner.got.declined", "partner.got.waiting"},
	{"counter", "counter.informed", "counter.served", "counter.referred", "counter.registered", "counter.left"},
	{"asked", "asked.rehabilitasi", "asked.jaminan", "asked.pemberdayaan", "asked.kemiskinan"},
	{"referred", "referred.rehabilitasi", "referred.jaminan", "referred.pemberdayaan", "referred.kemiskinan"},
}

// hideSmallCounts hides what would let an outsider recognise somebody: figures and groups of one to four
// people, and, where one hidden part could be derived from the sum, the next smallest too. Text
// written by hand stays inside.
func hideSmallCounts(r Report) Report {
	r.Outside, r.Corrections = true, nil
	r.Earlier, r.CurrentHash, r.Warnings = nil, "", nil
	if r.Signed != nil {
		r.Signed.Reason = ""
	}
	r.Figures = slices.Clone(r.Figures)
	fewGotAid := small(r.Figure(aidPeople).Value) // the total would then tell what one of them got
	for i := range r.Figures {
		f := &r.Figures[i]
		f.List = false
		if f.Text != "" || small(f.Value) && countsPeople(f.Code) || f.Code == aidRupiah && fewGotAid {
			*f = Figure{Code: f.Code, ByHand: f.ByHand}
		}
	}
	for _, family := range families {
		closeFamily(r.Figures, family[1:])
	}
	// opening + in - out = closing: a single hidden figure follows from the other three.
	closeFamily(r.Figures, []string{"open", "in", "out", "close"})
	r.Breakdowns = slices.Clone(r.Breakdowns)
	for i, b := range r.Breakdowns {
		r.Breakdowns[i].Rows = hideSmallRows(b.Rows)
	}
	return r
}

// forOutsiders also hides in a quarter or a year what one of its months hides. Subtracting the other months would reveal it.
func (svc *Service) forOutsiders(ctx context.Context, tx domain.Tx, by domain.Actor, r Report) (Report, error) {
	if months := r.Month.Months(); len(months) > 1 {
		parts, err := svc.reports(ctx, tx, months[len(months)-1], len(months))
		if err != nil {
			return Report{}, err
		}
		for _, part := range parts {
			r.hideAsIn(part.forReader(by))
		}
	}
	return hideSmallCounts(r), nil
}

func (r *Report) hideAsIn(month Report) {
	shown := hideSmallCounts(month)
	for i, f := range r.Figures {
		if month.Figure(f.Code).Known && !shown.Figure(f.Code).Known {
			r.Figures[i] = Figure{Code: f.Code, ByHand: f.ByHand}
		}
	}
	for _, b := range r.Breakdowns {
		for i, row := range b.Rows {
			if hidden := (Flow{Group: row.Group, Hidden: true}); slices.Contains(shown.Breakdown(b.By), hidden) {
				b.Rows[i] = hidden
			}
		}
	}
}

func small(v float64) bool { return v > 0 && v < few }

// countsPeople reports whether a figure counts people or cases, and no percentage,
// hours or things.
func countsPeople(code string) bool {
	i, _ := IndicatorOf(code)
	return i.Unit == "orang" || i.Unit == "kasus" || i.Unit == "rujukan"
}

// closeFamily hides a second part if exactly one is hidden.
func closeFamily(figures []Figure, parts []string) {
	hidden := 0
	next := -1
	for i, f := range figures {
		switch {
		case !slices.Contains(parts, f.Code):
		case !f.Known:
			hidden++
		case f.Value > 0 && (next < 0 || f.Value < figures[next].Value):
			next = i
		}
	}
	if hidden == 1 && next >= 0 {
		figures[next] = Figure{Code: figures[next].Code}
	}
}

// hideSmallRows hides a group whole if any of its columns is small: the fourth column follows from the
// other three.
func hideSmallRows(rows []Flow) []Flow {
	rows = slices.Clone(rows)
	hidden, next := 0, -1
	for i, f := range rows {
		size := f.Opening + f.In
		switch {
		case f.Hidden || smallFlow(f):
			rows[i] = Flow{Group: f.Group, Hidden: true}
			hidden++
		case size > 0 && (next < 0 || size < rows[next].Opening+rows[next].In):
			next = i
		}
	}
	if hidden == 1 && next >= 0 {
		rows[next] = Flow{Group: rows[next].Group, Hidden: true}
	}
	return rows
}

func smallFlow(f Flow) bool {
	return slices.ContainsFunc([]int{f.Opening, f.In, f.Out, f.Closing}, func(n int) bool { return small(float64(n)) })
}
