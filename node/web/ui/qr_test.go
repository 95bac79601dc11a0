package ui_test

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"rsc.io/qr"

	"serasi/node/web/ui"
)

func TestAQRCodeDrawsEachDarkModule(t *testing.T) {
	const text, margin = "https://balai.example/periksa?kode=K399-9GKJ-ZQKP-T8EP", 4
	var svg strings.Builder
	if err := ui.QR(text, "").Render(t.Context(), &svg); err != nil {
		t.Fatal(err)
	}
	dark, x, y := map[[2]int]bool{}, 0, 0
	for _, step := range regexp.MustCompile(`([Mmh])(\d+)(?: (\d+))?`).FindAllStringSubmatch(svg.String(), -1) {
		n, _ := strconv.Atoi(step[2])
		switch step[1] {
		case "M":
			x = n
			y, _ = strconv.Atoi(step[3])
		case "m":
			x += n
		default:
			for range n {
				dark[[2]int{x - margin, y - margin}] = true
				x++
			}
		}
	}
	code, err := qr.Encode(text, qr.M)
	if err != nil {
		t.Fatal(err)
	}
	for i := range code.Size * code.Size {
		if x, y := i%code.Size, i/code.Size; dark[[2]int{x, y}] != code.Black(x, y) {
			t.Fatalf("the module at %d, %d is wrong", x, y)
		}
	}
}
