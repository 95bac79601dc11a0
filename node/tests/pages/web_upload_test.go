package pages_test

import (
	"bytes"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
	"serasi/testdata/sourcefiles"
)

// fileForm is a form with a file of so many bytes.
func fileForm(t *testing.T, size int, fields ...string) (body io.Reader, media string) {
	t.Helper()
	var head bytes.Buffer
	m := multipart.NewWriter(&head)
	for i := 0; i+1 < len(fields); i += 2 {
		if err := m.WriteField(fields[i], fields[i+1]); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := m.CreateFormFile("file", "surat.txt"); err != nil {
		t.Fatal(err)
	}
	end := "\r\n--" + m.Boundary() + "--\r\n"
	return io.MultiReader(&head, strings.NewReader(strings.Repeat("Yth. Kepala Balai\n", size/18+1)[:size]), strings.NewReader(end)), m.FormDataContentType()
}

// counted tells how much of a body was read.
type counted struct {
	io.Reader
	n int
}

func (c *counted) Read(b []byte) (int, error) {
	n, err := c.Reader.Read(b)
	c.n += n
	return n, err
}

func TestFilesOfStrangersAreNotRead(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	body, media := fileForm(t, domain.MaxDocument, "_draf", "note", "_kasus", "c1", "text", "Ibu datang pagi")
	sent := &counted{Reader: body}
	req := httptest.NewRequest(http.MethodPost, w.At+"/dokumen", sent)
	req.Header.Set("Content-Type", media)
	got := httptest.NewRecorder()
	w.Server.Config.Handler.ServeHTTP(got, req)
	if got.Code != http.StatusUnauthorized || sent.n > 64<<10 {
		t.Errorf("answered %d after %d bytes", got.Code, sent.n)
	}
	if !strings.Contains(got.Body.String(), "Ibu+datang+pagi") {
		t.Error("what was typed is lost")
	}
}

func TestNoFormLiesOnTheDisk(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	for size, want := range map[int]int{domain.MaxDocument: http.StatusOK, domain.MaxDocument + 10<<10: http.StatusUnprocessableEntity} {
		body, media := fileForm(t, size, "kind", "letter", "title", "Surat")
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, w.Server.URL+w.At+"/dokumen", body)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", media)
		if a := w.Do(req); a.StatusCode != want {
			t.Errorf("a file of %d bytes: %d", size, a.StatusCode)
		}
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) != 0 {
		t.Errorf("%d files lie there in plain text, %v", len(left), err)
	}
}

// These put large files on the disk, each without a word.
var spools = regexp.MustCompile(`\.(ParseMultipartForm|FormFile|FormValue|PostFormValue)\(`)

func TestNobodySpools(t *testing.T) {
	for _, name := range sourcefiles.WithoutTests(t, "../../web/**/*.go", "../../api/**/*.go") {
		src, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if found := spools.Find(src); found != nil {
			t.Errorf("%s calls %s: use the file of the visit", name, found)
		}
	}
}

func TestAFileThatIsTooLargeLosesNoText(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	body, media := fileForm(t, domain.MaxDocument+1<<20, "kind", "letter", "title", "Surat dari desa")
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, w.Server.URL+w.At+"/dokumen", body)
	w.OK(err)
	req.Header.Set("Content-Type", media)
	w.See(w.Do(req), `role="alert"`, "25 M", `value="Surat dari desa"`)
}
