package browser_test

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"testing"

	"serasi/testdata/long"
)

// A consent that was spoken is heard, a scan is read, and nothing in either runs.
func TestDocumentsOpen(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	srk := startChecked(t, "SRK").Of("SRK")
	c := srk.Open("Ani Contoh", nil)
	p := open(t, srk)
	p.signIn("worker")
	png, err := base64.StdEncoding.DecodeString("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==")
	if err != nil {
		t.Fatal(err)
	}
	for name, tt := range map[string]struct{ content, shown string }{
		"a recording": {recording(), "document.querySelector('video, audio')?.readyState > 0"},
		"a picture":   {string(png), "document.querySelector('img')?.naturalWidth === 1"},
		"a scan":      {scan(), "document.contentType === 'application/pdf'"},
		"a text":      {"Yth. Kepala Balai, café <script>document.title = 'ran'</script>", "document.body.innerText.includes('café') && document.title !== 'ran'"},
	} {
		d := srk.Document(c.ID, "letter", name, tt.content)
		p.visit("/kasus/" + string(c.ID) + "/dokumen/" + string(d.ID))
		p.waitFor(name, tt.shown)
	}
	p.visit("/kasus/" + string(c.ID) + "/dokumen")
	p.waitFor("the player on the page", "(a => { a.preload = 'auto'; return a.readyState > 0 })(document.querySelector('audio[controls]'))")
	p.quiet()
}

// recording is a tenth of a second of silence as WAV.
func recording() string {
	const rate, size = 8000, 800
	var b bytes.Buffer
	b.WriteString("RIFF")
	_ = binary.Write(&b, binary.LittleEndian, uint32(36+size))
	b.WriteString("WAVEfmt ")
	_ = binary.Write(&b, binary.LittleEndian, []uint32{16, 1 | 1<<16, rate, rate, 1 | 8<<16})
	b.WriteString("data")
	_ = binary.Write(&b, binary.LittleEndian, uint32(size))
	b.Write(bytes.Repeat([]byte{128}, size))
	return b.String()
}

// scan is a PDF of one empty page, with a script that no viewer may run as the reader.
func scan() string {
	b := "%PDF-1.4\n"
	var at []int
	for i, o := range []string{
		"<</Type/Catalog/Pages 2 0 R/OpenAction<</S/JavaScript/JS(app.alert(1))>>>>", "<</Type/Pages/Kids[3 0 R]/Count 1>>", "<</Type/Page/Parent 2 0 R/MediaBox[0 0 99 99]>>",
	} {
		at = append(at, len(b))
		b += fmt.Sprintf("%d 0 obj%sendobj\n", i+1, o)
	}
	table := len(b)
	b += "xref\n0 4\n0000000000 65535 f \n"
	for _, n := range at {
		b += fmt.Sprintf("%010d 00000 n \n", n)
	}
	return b + fmt.Sprintf("trailer<</Size 4/Root 1 0 R>>startxref\n%d\n%%%%EOF", table)
}
