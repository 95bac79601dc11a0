package browser_test

import (
	"bytes"
	"cmp"
	"image"
	"image/jpeg"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"serasi/testdata/long"
)

func TestTheUploadOffersToShrinkAPhoto(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	picture, noise := image.NewGray(image.Rect(0, 0, 4000, 3000)), rand.New(rand.NewPCG(1, 1))
	for i := range picture.Pix {
		picture.Pix[i] = uint8(i%4000/20 + noise.IntN(16))
	}
	var original bytes.Buffer
	file := filepath.Join(t.TempDir(), "foto.jpg")
	if err := cmp.Or(jpeg.Encode(&original, picture, &jpeg.Options{Quality: 90}), os.WriteFile(file, original.Bytes(), 0o600)); err != nil {
		t.Fatal(err)
	}
	tmg := startChecked(t, "TMG").Of("TMG")
	p := open(t, tmg)
	p.signIn("worker")
	for _, shrinks := range []bool{true, false} {
		id := tmg.Open("Sulastri", nil).ID
		p.visit("/kasus/" + string(id) + "/dokumen?kamera=1")
		p.fill("kind", "photo")
		p.fill("title", "Rumah")
		p.do(chromedp.SetUploadFiles(`input[type=file]`, []string{file}))
		p.waitFor("the offer", `!document.querySelector('[data-shrink]').hidden`)
		if !shrinks {
			p.hit(`document.querySelector('[data-shrink] input')`, "the offer")
		}
		p.submit()
		size := int(tmg.Documents(id)[0].Size)
		if shrinks && size > 500_000 || !shrinks && size != original.Len() {
			t.Errorf("shrinking is %v, and of %d bytes %d are stored", shrinks, original.Len(), size)
		}
	}
}
