package national

import (
	"cmp"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/band"
	"serasi/node/office/report"
)

// Margins widen the bands of an answer to a question, so that the answer does not undo what a monthly report hides.
//
// For example, a report says that 11 people are in care, and hides a client group of one to four. The band 10 to 14 for
// the other group would reveal that the hidden one has one person. A count is therefore widened by all that the report
// leaves open about it. The band of a whole client group then follows from the report alone.
type Margins struct {
	// These are of the last month that the answer touches.
	figures Figures
	truth   counts

	flow       margin // of a period, if a month hides how many came
	hidesUpTo9 bool   // a month hides a count of up to nine people
}

// A margin says how far below and above a true count the reader of a report must take it to lie.
type margin struct{ below, above int }

// A toldMonth is a month's true counts, and the figures that have left or would leave.
type toldMonth struct {
	truth       counts
	figures     Figures
	isCorrected bool
}

// Margins returns those for an answer about a period of months. An answer about today passes the last month that has
// ended, and isPeriod false. totals has the true counts of each month.
func (s *Service) Margins(tx domain.Tx, months []report.Month, totals []report.Totals, isPeriod bool) (Margins, error) {
	var told []toldMonth
	for i, m := range months {
		all, err := s.statementsAt(tx, place{month: m, signer: s.cfg.Balai}.row())
		if err != nil {
			return Margins{}, err
		}
		h, err := s.saidOf(tx, all, listed{id: string(s.cfg.Balai)}, m)
		if err != nil {
			return Margins{}, err
		}
		month := toldMonth{countsOf(m, totals[i]), h.figured.Figures, h.figured.Revision > 1}
		if month.figures == nil { // it may be signed later
			month.figures = neighbours{}.veil(month.truth, nil, nil)
		}
		told = append(told, month)
	}
	return marginsOf(told, isPeriod), nil
}

func marginsOf(months []toldMonth, isPeriod bool) Margins {
	last := months[len(months)-1]
	m := Margins{figures: last.figures, truth: last.truth}
	hidesFlow, hidesStock, untold := false, false, 0
	for _, month := range months {
		f := month.figures
		hidesStock = cmp.Or(hidesStock, f[Opening].Least, f[Closing].Least)
		m.hidesUpTo9 = cmp.Or(m.hidesUpTo9, month.isCorrected, hidesStock)
		if f[In].Least {
			hidesFlow = true
			untold += max(0, month.truth[In]-leastWhoCame(f))
		}
	}
	switch {
	case !isPeriod:
	case hidesStock: // both the hidden stock and a hidden flow may have up to four people
		m.flow = within(beyondToldStocks(months), 2*band.Width)
	case hidesFlow: // the people of a period are those at its start, and those who came
		m.flow = within(untold, band.Width)
	}
	return m
}

// within returns the margin that leaves open where n lies in its step of some width.
func within(n, width int) margin { return margin{n % width, width - 1 - n%width} }

// beyondToldStocks returns by how many the people of a period exceed the largest number in care that its reports tell.
func beyondToldStocks(months []toldMonth) int {
	people, told := months[0].truth[Opening], 0
	for _, month := range months {
		people += month.truth[In]
		told = max(told, month.figures[Opening].N, month.figures[Closing].N)
	}
	return max(0, people-told)
}

func leastWhoCame(f Figures) int {
	if f[Opening].Least || f[Closing].Least {
		return f[In].N
	}
	return max(f[In].N, f[Closing].N-f[Opening].N)
}

// ofClusters returns the margin of the people in some client groups together, and its width as the figures give it.
func (m Margins) ofClusters(clusters []string) (_ margin, width int) {
	var truth, least, others int
	isOpen := false
	for _, code := range withPrefix(m.figures, clusterPrefix) {
		figure := m.figures[code]
		if !slices.Contains(clusters, code[len(clusterPrefix):]) {
			others += figure.N
			continue
		}
		truth, least = truth+m.truth[code], least+figure.N
		isOpen = isOpen || figure.Least
	}
	if !isOpen {
		return margin{}, 0
	}
	most := m.figures[Closing].N - others
	if m.figures[Closing].Least {
		most = max(steady-1, band.Of(m.truth[Closing]).High)
	}
	return margin{max(0, truth-least), max(0, most-truth)}, max(0, most-least)
}

// Band returns what may leave of n people. clusters are the client groups to which the count is limited, if any.
func (m Margins) Band(n int, clusters []string) band.Range {
	ofClusters, _ := m.ofClusters(clusters)
	r := band.Covering(n-m.flow.below-ofClusters.below, n+m.flow.above+ofClusters.above)
	if m.hidesUpTo9 && r.Low < steady {
		return band.Covering(0, max(r.High, steady-1))
	}
	return r
}

// Few returns a range that holds the Band of every count below five within these client groups. It tells nothing that
// the report does not.
func (m Margins) Few(clusters []string) band.Range {
	_, width := m.ofClusters(clusters)
	most := few - 1 + width + m.flow.below + m.flow.above
	if m.hidesUpTo9 {
		most = max(most, steady-1)
	}
	return band.Covering(0, most)
}
