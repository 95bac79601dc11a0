package circular_test

import (
	"errors"
	"os"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"serasi/node/domain"
	"serasi/node/office/circular"
)

func asUTF16(t *testing.T, text string) string {
	t.Helper()
	file, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func TestAListIsSignedAsPlainCSVHoweverItWasSaved(t *testing.T) {
	const signed = "day,name,kind\n2027-03-10,\"Idulfitri, Jum’at\",libur nasional\n"
	for name, brought := range map[string]string{
		"capitals":      "Day;Name;Kind\r\n2027-03-10;Idulfitri, Jum’at;libur nasional\r\n",
		"a title":       "Hari libur 2027;;\n\nday;name;kind\n2027-03-10;Idulfitri, Jum’at;libur nasional\n",
		"an empty row":  "day;name;kind\n;;\n2027-03-10;Idulfitri, Jum’at;libur nasional\n;;\n",
		"Unicode text":  asUTF16(t, "day\tname\tkind\r\n2027-03-10\tIdulfitri, Jum’at\tlibur nasional\r\n"),
		"other columns": "No;kind;day;name;Catatan\n1;libur nasional;2027-03-10;Idulfitri, Jum’at;SKB\n",
		"a web page":    "<table><tr><td>day<td>name<td>kind<tr><td>2027-03-10<td>Idulfitri, Jum’at<td>libur nasional</table>",
	} {
		file, err := circular.Prepare(circular.Holidays, []byte(brought))
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if string(file) != signed {
			t.Errorf("%s: the officers would sign %q", name, file)
		}
	}
}

func TestThePaperForTheOfficersHoldsThePreparedList(t *testing.T) {
	srk := found(t, "SRK").all["SRK"]
	brought := asUTF16(t, "Day\tName\tKind\r\n2027-03-10\tIdulfitri\tlibur nasional\r\n")
	paper, err := srk.Propose(t.Context(), admin, circular.Holidays, "SKB", []byte(brought))
	if err != nil {
		t.Fatal(err)
	}
	_, content, err := paper.Read()
	if err != nil {
		t.Fatal(err)
	}
	if len(content.Holidays) != 1 || content.Holidays[0].Name != "Idulfitri" {
		t.Errorf("the paper holds %v", content.Holidays)
	}
}

func TestAFileThatNeedsNoChangeKeepsItsChecksum(t *testing.T) {
	form, _ := os.ReadFile("../../domain/forms/builtin/rk.json")
	laws, _ := os.ReadFile("../../domain/refdata/laws.csv")
	for _, tt := range []struct{ kind, brought string }{
		{circular.Holidays, "\ufeffday;name;kind\r\n2027-03-10;Idulfitri;libur nasional\r\n"},
		{circular.Laws, string(laws)},
		{circular.Form, "\ufeff" + string(form)},
	} {
		file, err := circular.Prepare(tt.kind, []byte(tt.brought))
		if err != nil {
			t.Errorf("%s: %v", tt.kind, err)
		}
		if string(file) != tt.brought {
			t.Errorf("%s: the file became %.80q", tt.kind, file)
		}
	}
}

func TestAFormInUTF16IsSignedAsUTF8(t *testing.T) {
	form, _ := os.ReadFile("../../domain/forms/builtin/rk.json")
	file, err := circular.Prepare(circular.Form, []byte(asUTF16(t, string(form))))
	if err != nil {
		t.Fatal(err)
	}
	if string(file) != string(form) {
		t.Errorf("the officers would sign %.80q", file)
	}
}

func TestARefusedListNamesTheRowOfTheSpreadsheet(t *testing.T) {
	const start = "Hari libur 2027\n\nday;name;kind\n2027-03-10;Idulfitri;libur nasional\n"
	for brought, want := range map[string]string{
		start + "\n11/03/2027;Idulfitri;libur nasional\n":                     "line 6 day",
		start + "2027-03-11;Jum\x92at;libur nasional\n":                       "has a special sign in cell B5 that cannot be read",
		start + "2027-03-11;Idulfitri;libur nasional;kedua\n":                 "line 5 kind: is followed by a cell",
		start + "2027-03-11;\";cuti bersama\n2027-03-12;\";cuti bersama\n":    "line 5 name: has the error of a formula, or a stray",
		start + strings.Repeat("2027-03-11;Idulfitri;libur nasional\n", 60):   "1 to 60 rows",
		"tanggal;nama;jenis\n2027-03-10;Idulfitri;libur nasional\n":           "all of the headings day,name,kind",
		strings.Repeat("<table><tr><td>day<td>name<td>kind</table>", 2):       "several sheets",
		"<table><tr><td>day<td>name<td>kind<tr><td><s>2027-03-10</s></table>": "line 2 day: is struck through",
	} {
		_, err := circular.Prepare(circular.Holidays, []byte(brought))
		if !errors.Is(err, domain.Invalid) {
			t.Errorf("%q: got %v, want a refusal", brought, err)
			continue
		}
		if !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %q, want %q", brought, err, want)
		}
	}
}

// A node of release 1.0 takes and refuses the same signed bytes.
func TestASignedListIsNeverDecoded(t *testing.T) {
	const list = "day,name,kind\n2027-03-10,Idulfitri,libur nasional\n"
	for _, signed := range []string{asUTF16(t, list), "Hari libur\n" + list, strings.ToUpper(list[:3]) + list[3:]} {
		if _, err := circular.Read(circular.Holidays, []byte(signed)); !errors.Is(err, domain.Invalid) {
			t.Errorf("%q: got %v, want a refusal", signed, err)
		}
	}
}

func FuzzPrepare(f *testing.F) {
	f.Add(circular.Holidays, []byte("Libur\n\nNo;Day;Name;Kind\n1;2027-03-10;\"Idul\nfitri\";libur nasional\n"))
	f.Add(circular.Services, []byte("component\tname\tvalid from\tvalid until\nK7\tskuter\n"))
	f.Fuzz(func(t *testing.T, kind string, brought []byte) {
		file, err := circular.Prepare(kind, brought)
		if err != nil {
			if !errors.Is(err, domain.Invalid) {
				t.Error(err)
			}
			return
		}
		isList := kind == circular.Holidays || kind == circular.Services || kind == circular.Laws
		if !isList || len(file) > circular.MaxFile {
			return
		}
		if _, err := circular.Read(kind, file); err != nil {
			t.Errorf("no node would take %q: %v", file, err)
		}
	})
}
