package access_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// cell is one question to the permission table.
type cell struct {
	role   string
	act    string
	rel    string
	stepUp bool
}

// readTruth reads the table that people read. A row of titles names the roles.
func readTruth(text string) (map[cell]bool, error) {
	truth := map[cell]bool{}
	var roles []string
	for n, line := range strings.Split(text, "\n") {
		if line == "" || strings.HasPrefix(line, "#") || strings.HasPrefix(line, overLine) || strings.HasPrefix(line, unseenLine) {
			continue
		}
		f := strings.Split(line, "|")
		for i := range f {
			f[i] = strings.TrimSpace(f[i])
		}
		if f[0] == "action" {
			roles = f[3:]
			continue
		}
		if len(f) != len(roles)+3 {
			return nil, fmt.Errorf("line %d has %d fields", n+1, len(f))
		}
		for i, role := range roles {
			c := cell{role, f[0], f[1], f[2] == "yes"}
			if _, twice := truth[c]; twice {
				return nil, fmt.Errorf("line %d: %v is there twice", n+1, c)
			}
			truth[c] = f[i+3] == "yes"
		}
	}
	return truth, nil
}

// words returns the values of all constants of a type in the words of the
// house, read from their source, so that a new role or action is not forgotten.
func words(t *testing.T, typ string) []string {
	t.Helper()
	var found []string
	collect := func(n ast.Node) bool {
		spec, ok := n.(*ast.ValueSpec)
		if !ok {
			return true
		}
		if spec.Type != nil && strings.TrimPrefix(types.ExprString(spec.Type), "domain.") == typ {
			s, err := strconv.Unquote(spec.Values[0].(*ast.BasicLit).Value)
			if err != nil {
				t.Fatal(err)
			}
			found = append(found, s)
		}
		return true
	}
	for _, path := range []string{"../../domain/who.go", "../../domain/staffing/roles.go", "roles.go", "table.go"} {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, collect)
	}
	if len(found) < 5 {
		t.Fatalf("found only %v of type %s", found, typ)
	}
	return found
}

// every returns all cells there are.
func every(t *testing.T) []cell {
	var all []cell
	acts, relations := words(t, "Action"), words(t, "Relation")
	for _, role := range words(t, "Role") {
		for _, act := range acts {
			for _, rel := range relations {
				all = append(all, cell{role, act, rel, false}, cell{role, act, rel, true})
			}
		}
	}
	return all
}

// disagreements compares the truth with what the program says.
func disagreements(all []cell, truth map[cell]bool) []string {
	var faults []string
	asked := map[cell]bool{}
	for _, c := range all {
		asked[c] = true
		want, ok := truth[c]
		by := domain.Actor{User: "u1", Unit: "anak", Roles: []domain.Role{domain.Role(c.role)}, StepUp: c.stepUp}
		act := domain.Action(c.act)
		got := access.Authorizer{}.Rule(by, act, access.Relation(c.rel)) == nil
		switch {
		case !ok:
			faults = append(faults, fmt.Sprintf("%v is missing", c))
		case got != want:
			faults = append(faults, fmt.Sprintf("%v: the program says %v", c, got))
		}
		if one, ok := position(c.rel); ok && (access.Authorizer{}.Check(nil, by, act, one) == nil) != got {
			faults = append(faults, fmt.Sprintf("%v: Check and Rule differ", c))
		}
	}
	for c := range truth {
		if !asked[c] {
			faults = append(faults, fmt.Sprintf("%v names no role, action or relation", c))
		}
	}
	return faults
}

// position returns a case to which user u1 of unit anak stands like that. Own is
// not a way to stand to a case: a case does not say who opened it.
func position(rel string) (*domain.Case, bool) {
	switch access.Relation(rel) {
	case access.NoRelation:
		return nil, true
	case access.SameBalai:
		return &domain.Case{Lead: "u2", Unit: "lansia"}, true
	case access.SameUnit:
		return &domain.Case{Lead: "u2", Unit: "anak"}, true
	case access.Assigned:
		return &domain.Case{Lead: "u1", Unit: "lansia"}, true
	}
	return nil, false
}

func truthText(t *testing.T) string {
	t.Helper()
	b, err := os.ReadFile("testdata/truth.txt")
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func TestEveryCellOfThePermissionTable(t *testing.T) {
	truth, err := readTruth(truthText(t))
	if err != nil {
		t.Fatal(err)
	}
	all := every(t)
	for _, fault := range disagreements(all, truth) {
		t.Error(fault)
	}
	t.Logf("%d cells", len(all))
}

// A truth that cannot be contradicted tells nothing.
func TestTruthTableNoticesFaults(t *testing.T) {
	all := every(t)
	for i := 0; i < len(all); i += 997 {
		truth, err := readTruth(truthText(t))
		if err != nil {
			t.Fatal(err)
		}
		truth[all[i]] = !truth[all[i]]
		if n := len(disagreements(all, truth)); n != 1 {
			t.Errorf("%v turned round: %d faults, want 1", all[i], n)
		}
		delete(truth, all[i])
		if n := len(disagreements(all, truth)); n != 1 {
			t.Errorf("%v left out: %d faults, want 1", all[i], n)
		}
	}
	if _, err := readTruth(truthText(t) + "\nfind | none | - | yes\n"); err == nil {
		t.Error("a row with too few fields was read")
	}
}

// Lines of the truth that hold for all cells.
const (
	overLine   = "over after a handoff: "
	unseenLine = "seen without the grant of a secrecy group: "
)

// rest returns what stands in the truth behind the beginning of a line.
func rest(t *testing.T, begins string) string {
	t.Helper()
	for line := range strings.Lines(truthText(t)) {
		if after, ok := strings.CutPrefix(line, begins); ok {
			return strings.TrimSpace(after)
		}
	}
	t.Fatalf("the truth has no line %q", begins)
	return ""
}

// Every cell again, for each state a case can be in, and for a case that is secret to whoever asks,
// that is not, and that they have the grant for.
func TestStateAndConfidentialityNarrowEveryCell(t *testing.T) {
	truth, err := readTruth(truthText(t))
	if err != nil {
		t.Fatal(err)
	}
	over, unseen := strings.Split(rest(t, overLine), ", "), rest(t, unseenLine)
	blind := func(c cell) bool {
		all, some, _ := strings.Cut(unseen, "; ")
		return slices.Contains(strings.Split(all, ", "), c.act) || strings.HasPrefix(some, c.act+" of ") && strings.Contains(some, c.role)
	}
	db := newMemory()
	helps := access.TeamMember{User: "u1", As: "psikolog"}
	if err := db.Update(t.Context(), func(tx domain.Tx) error { return tx.Put(table.Teams, "c", "u1", helps) }); err != nil {
		t.Fatal(err)
	}
	tried := 0
	for _, c := range every(t) {
		one, ok := position(c.rel)
		if c.rel == string(access.InTeam) {
			one, ok = &domain.Case{ID: "c", Lead: "u2", Unit: "lansia"}, true
		}
		if !ok || one == nil {
			continue
		}
		yes := truth[c] || c.rel == string(access.InTeam) && truth[cell{c.role, c.act, string(access.SameBalai), c.stepUp}]
		for state := domain.Open; state <= domain.Arriving; state++ {
			for _, confidentiality := range []string{"", "granted", "not granted"} {
				now, by := caseAndActor(*one, c, state, confidentiality)
				want := yes && !(state == domain.HandedOver && slices.Contains(over, c.act)) &&
					(confidentiality != "not granted" || c.rel == string(access.Assigned) || blind(c))
				var err error
				_ = db.View(func(tx domain.Tx) error {
					err = access.Authorizer{}.Check(tx, by, domain.Action(c.act), &now)
					return nil
				})
				if tried++; (err == nil) != want {
					t.Errorf("%v of a case %s, secrecy %q: %v, want %v", c, state, confidentiality, err, want)
				}
			}
		}
	}
	t.Logf("%d questions", tried)
}

// caseAndActor returns the case in a state, and the actor of c. confidentiality is "", "granted" or "not granted".
func caseAndActor(now domain.Case, c cell, state domain.State, confidentiality string) (domain.Case, domain.Actor) {
	now.State = state
	by := domain.Actor{User: "u1", Unit: "anak", Roles: []domain.Role{domain.Role(c.role)}, StepUp: c.stepUp}
	if confidentiality != "" {
		now.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV}
	}
	if confidentiality == "granted" {
		by.Grants = now.Confidentiality
	}
	return now, by
}
