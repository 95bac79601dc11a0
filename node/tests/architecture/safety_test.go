package architecture_test

import (
	"go/ast"
	"go/types"
	"os"
	"slices"
	"strings"
	"testing"
)

// referralUseCases start or accept a referral. They are listed by the types through which pages and APIs call them.
var referralUseCases = map[string][]string{
	"referral.Service":             handoffUseCases,
	"referral.Groups":              handoffUseCases,
	"referral.Preparations":        handoffUseCases,
	"handoff.Service":              handoffUseCases,
	"handoffui.Handoffs":           handoffUseCases,
	"partnerintake.PartnerService": {"Draft", "DraftAndPassOn", "HandIn", "Receive"},
	"partnerintake.StaffService":   {"Enter", "Decide"},
}

var handoffUseCases = []string{"Offer", "SendOn", "Prepare", "ChangePrepared", "SignPrepared", "Act", "ActOnGroup"}

// Each way into a balai was once built by itself, and some lost the person's allergies. So a new call of such a use case,
// in a page or an API, needs a row in the test that sends all facts of safety through every way.
func TestEveryWayOfAReferralIsInTheTableOfSafety(t *testing.T) {
	const table = "../tasks/safety_test.go"
	text, err := os.ReadFile(table)
	if err != nil {
		t.Fatal(err)
	}
	src := typed(t)
	isPageOrAPI := map[string]bool{}
	for path, files := range src.files {
		if strings.Contains(path, "node/web/") || strings.Contains(path, "node/api/") {
			isPageOrAPI[files[0].Name.Name] = true
		}
	}
	calls := map[string]int{}
	src.eachUse(func(used types.Object, in string, _ ast.Decl) {
		pkg, _, _ := strings.Cut(in, ".")
		if isPageOrAPI[pkg] && isReferralUseCase(used) {
			calls[in+" "+used.Name()]++
		}
	})
	if len(calls) < 20 {
		t.Errorf("only %d calls were found: the search does not look where they are", len(calls))
	}
	for call, times := range calls {
		if rows := strings.Count(string(text), `"`+call+`"`); rows < times {
			t.Errorf("%q is called %d times, and has %d rows in %s", call, times, rows, table)
		}
	}
}

func isReferralUseCase(used types.Object) bool {
	method, isFunc := used.(*types.Func)
	if !isFunc || method.Signature().Recv() == nil {
		return false
	}
	receiver := types.TypeString(method.Signature().Recv().Type(), func(p *types.Package) string { return p.Name() })
	return slices.Contains(referralUseCases[strings.TrimPrefix(receiver, "*")], method.Name())
}
