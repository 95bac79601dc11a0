package answers

import (
	"bytes"
	"os"
	"reflect"
	"strconv"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/band"
	"serasi/node/domain/question"
	"serasi/node/office/circular"
)

var noon = time.Date(2027, 1, 6, 5, 0, 0, 0, time.UTC)

func goldenStatement(tb testing.TB) []byte {
	tb.Helper()
	text, err := os.ReadFile("testdata/statement-1.json")
	if err != nil {
		tb.Fatal(err)
	}
	return bytes.TrimSpace(text)
}

func TestAStatementOfFormat1Stays(t *testing.T) {
	want := map[string]reply{
		"a": {At: noon, Round: "2027-01-04", Period: "2026-12", Few: 4, Cells: []cell{{"*", "*", band.Of(23)}, {"P", "*", band.Of(12)}}},
		"b": {IsRefused: true, At: noon},
	}
	if got := readStatement(goldenStatement(t)); !reflect.DeepEqual(got, want) {
		t.Errorf("read %+v", got)
	}
	written, err := writeStatement(want)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(written, goldenStatement(t)) {
		t.Errorf("wrote %s", written)
	}
}

func TestAnAnswerThatIsTooLargeKeepsNoOtherFromLeaving(t *testing.T) {
	large := reply{At: noon, Few: 4}
	for i := range 2000 {
		large.Cells = append(large.Cells, cell{strconv.Itoa(i), "*", band.Of(7)})
	}
	text, err := writeStatement(map[string]reply{"large": large, "small": {At: noon, Few: 4, Cells: large.Cells[:3]}})
	if err != nil {
		t.Fatal(err)
	}
	if got := readStatement(text); got["large"].state() != Unable || len(got["small"].Cells) != 3 {
		t.Errorf("the statement has %.200s", text)
	}
}

func TestOnlyAPresentAnswerIsInTheSum(t *testing.T) {
	q := asked{Asked: circular.Asked{ID: "q", Question: question.Question{Repeat: question.Weekly}}}
	f := federation{
		heard:   []domain.BalaiCode{"NEW", "OLD", "NOO", "NOT", "V11", "NOV"},
		isOlder: func(code domain.BalaiCode) bool { return code == "V11" },
		replies: map[domain.BalaiCode]map[string]reply{
			"NEW": {"q": {At: noon, Period: "2026-12"}},
			"ZZZ": {"q": {At: noon.AddDate(0, 0, -3), Period: "2026-12"}},
			"OLD": {"q": {At: noon.AddDate(0, 0, -15), Period: "2026-12"}},
			"NOV": {"q": {At: noon.AddDate(0, 0, -7), Period: "2026-11"}},
			"NOO": {"q": {At: noon.AddDate(-1, 0, 0), IsRefused: true}},
		},
	}
	for code, want := range map[domain.BalaiCode]string{
		"NEW": Answered, "ZZZ": Answered, "OLD": Outdated, "NOV": Outdated, "NOO": Refused, "NOT": Undecided, "V11": NeedsUpgrade, "OFF": Off,
	} {
		if got := f.standing(code, q, "2026-12", noon).State; got != want {
			t.Errorf("%s is %s, want %s", code, got, want)
		}
	}
}

func FuzzStatement(f *testing.F) {
	f.Add(goldenStatement(f))
	f.Add([]byte(`{"format":1,"replies":{"a":{"few":4,"cells":[{"row":"*","column":"*","low":-5,"high":7}]}}}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		for _, r := range readStatement(text) {
			if r.state() != Answered {
				continue
			}
			if total := addUp(asked{}, nil, []reply{r, r}, domain.English).Total; total.Low < 0 || total.High <= total.Low {
				t.Errorf("the sum is %v", total)
			}
		}
	})
}
