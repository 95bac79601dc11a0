package simulatedyear

import (
	"go/build"
	"reflect"
	"strings"
	"testing"

	"serasi/node/server/bench/simyear"
	"serasi/node/server/bench/simyear/truth"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func TestTheTruthSharesNoCodeWithTheReport(t *testing.T) {
	pkg, err := build.ImportDir("../../server/bench/simyear/truth", 0)
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range pkg.Imports {
		if root, _, _ := strings.Cut(path, "/"); root == "serasi" || strings.Contains(root, ".") {
			t.Errorf("package truth imports %s, which is not in the standard library", path)
		}
	}
}

func TestASeedDecidesTheYear(t *testing.T) {
	of := func(seed uint64) truth.History { return simyear.Generate(seed, wholeYear, simyear.Small()...).History }
	first := of(7)
	if !reflect.DeepEqual(first, of(7)) {
		t.Error("one seed gave two years")
	}
	if reflect.DeepEqual(first, of(8)) {
		t.Error("two seeds gave one year")
	}
}

func TestTheFullSizeIsThatOfTheLargestBalai(t *testing.T) {
	year := simyear.Generate(20, wholeYear, simyear.Full()...)
	f := year.Report(year.Balai[0], wholeYear, truth.Never)
	if people := f["open"] + f["in"]; people < 4500 || f["occupied"] < 250 || len(year.Balai[0].Staff) != 136 {
		t.Errorf("%v people, %v residents, %v staff", people, f["occupied"], f["staff"])
	}
}

// The demo's balai works so.
func TestDiligentStaffLeaveFewCasesOverdue(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		size := simyear.Size{Code: "TMG", Clients: 60, Residents: 8, Admissions: 13, Workers: 10, Staff: 4, ServiceGap: 120, Diligent: true}
		r := &run{T: t, year: simyear.Generate(1, wholeYear, size)}
		r.cluster, r.clerk = nodetest.StartYear(t, nil, r.year)
		r.must(r.clerk.WorkUntil(t.Context(), wholeYear.Last))
		late, open := r.count(r.year.Balai[0], "list=late")[""], r.count(r.year.Balai[0], "list=all")[""]
		if late == 0 || late >= open/5 { // the scenarios of mistakes are a third of so small a balai
			t.Errorf("%v of %v cases are overdue", late, open)
		}
	})
}
