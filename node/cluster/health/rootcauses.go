package health

import (
	"slices"

	"serasi/node/domain"
)

// explain finds the root causes of each reported fault, and returns the codes that each root explains. A root is shown in
// the place of its effects, so one that explains a critical fault becomes critical.
func explain(all []*fault) (explains map[*fault][]string) {
	explains = map[*fault][]string{}
	var raised []*fault
	for _, x := range all {
		if !x.told {
			continue
		}
		x.roots = x.rootsAmong(all)
		for _, root := range x.roots {
			explains[root] = append(explains[root], x.check.code)
		}
		if x.worst() == Grave {
			raised = append(raised, x.roots...)
		}
	}
	for _, root := range raised {
		root.severity = Grave
	}
	return explains
}

// rootsAmong blames a warning for a critical fault only if nothing critical explains that, and if each step between the two
// is found too. A slow disk, for example, leaves the ledger without a leader only by halting it.
func (x *fault) rootsAmong(all []*fault) []*fault {
	possible := causeSearch{all: all, passesAbsent: true}.rootsOf(x.check.causes, x.about)
	if x.worst() != Grave {
		return possible
	}
	critical := slices.DeleteFunc(possible, func(root *fault) bool { return root.worst() != Grave })
	if len(critical) > 0 {
		return critical
	}
	return causeSearch{all: all}.rootsOf(x.check.causes, x.about)
}

// A causeSearch follows the causes that the checks name, among the faults of one examination.
type causeSearch struct {
	all          []*fault
	passesAbsent bool // if a cause is not found, its own causes are searched
}

// rootsOf returns the deepest faults that explain one about a balai with these causes.
func (s causeSearch) rootsOf(causes []string, about domain.BalaiCode) (roots []*fault) {
	for _, code := range causes {
		for _, root := range s.rootsOfCause(code, about) {
			if !slices.Contains(roots, root) {
				roots = append(roots, root)
			}
		}
	}
	return roots
}

func (s causeSearch) rootsOfCause(code string, about domain.BalaiCode) (roots []*fault) {
	for _, x := range s.all {
		isAboutAnother := about != "" && x.about != "" && x.about != about
		if x.check.code != code || isAboutAnother {
			continue
		}
		deeper := s.rootsOf(x.check.causes, x.about)
		if len(deeper) == 0 {
			deeper = []*fault{x}
		}
		roots = append(roots, deeper...)
	}
	if len(roots) > 0 || !s.passesAbsent {
		return roots
	}
	if i := slices.IndexFunc(checks, func(k check) bool { return k.code == code }); i >= 0 {
		return s.rootsOf(checks[i].causes, about)
	}
	return nil
}
