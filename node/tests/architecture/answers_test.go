package architecture_test

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
	"testing"
)

// A function that touches the values or the group of an answer asks forms.Classified for its class, or says why it need not.
func TestAnswersAreReadByTheirClass(t *testing.T) {
	reads, asks := map[string]bool{}, map[string]bool{}
	typed(t).eachUse(func(used types.Object, in string, _ ast.Decl) {
		if used.Pkg() == nil || !strings.HasSuffix(used.Pkg().Path(), "/node/domain/forms") || strings.HasPrefix(in, "forms.") {
			return
		}
		isMemberOf := func(name string) bool {
			member, path, _ := types.LookupFieldOrMethod(used.Pkg().Scope().Lookup(name).Type(), true, used.Pkg(), used.Name())
			return member == used && len(path) == 1 // not those of the embedded Form
		}
		_, isMethod := used.(*types.Func)
		asks[in] = asks[in] || isMethod && isMemberOf("Classified")
		reads[in] = reads[in] || (used.Name() == "Values" || used.Name() == "Confidentiality") && isMemberOf("SavedSection")
	})
	var excused []string
	for _, line := range linesOf(t, "testdata/rawanswers*.txt") {
		name, _, _ := strings.Cut(line, " ")
		excused = append(excused, name)
		if !reads[name] || asks[name] {
			t.Errorf("%s need not be in testdata/rawanswers.txt", name)
		}
	}
	for in, doesRead := range reads {
		if doesRead && !asks[in] && !slices.Contains(excused, in) {
			t.Errorf("%s reads an answer without forms.Classified; use its Open, or give a reason in testdata/rawanswers.txt", in)
		}
	}
}
