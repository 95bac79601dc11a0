package simyear

import (
	"context"
	"fmt"
	"strconv"

	"golang.org/x/sync/errgroup"

	"serasi/node/client"
)

const assessmentForm = "F3"

// assessmentAnswers returns the required answers of each section.
func assessmentAnswers(score int) map[string]map[string][]string {
	points, no := []string{strconv.Itoa(score)}, []string{"tidak"}
	return map[string]map[string][]string{
		"biologis":      {"riwayat": {"Tidak ada penyakit berat."}, "gizi": {"baik"}, "adl": {"sebagian"}},
		"psikologis":    {"emosi": {"Tenang, mau bercerita."}, "risiko": no},
		"sosial":        {"genogram": {"Punya kerabat di desa."}},
		"spiritual":     {"ibadah": {"Beribadah sendiri."}},
		"potensi":       {"potensi": {"Tekun dan mudah bergaul."}, "harapan_pm": {"Tinggal bersama keluarga."}},
		"keberfungsian": {"peran": points, "kebutuhan": points, "masalah": points, "relasi": points, "kegiatan": points, "kembang": points},
		"anak":          {"pengasuhan": {"Diasuh neneknya."}, "pendapat": {"Ingin sekolah."}, "kepentingan": {"Dekat dengan keluarga."}},
		"disabilitas":   {"penyebab": {"didapat"}, "derajat": {"sedang"}, "hambatan": {"Sulit bepergian sendiri."}},
		"wgss":          {"melihat": no, "mendengar": no, "berjalan": no, "mengingat": no, "merawat_diri": {"banyak"}, "berkomunikasi": no},
		"jalanan":       {"riwayat": {"Sering berpindah tempat."}, "nafkah": {"Kerja serabutan."}},
		"lansia":        {"jatuh": {"ringan"}, "pengasuh": {"Tetangga."}},
		"bencana":       {"kejadian": {"Banjir"}},
		"analisis":      {"analisis": {"Ingin mandiri."}, "masalah": {"Perlu bantuan sehari-hari."}, "rekomendasi": {"Latihan rutin."}},
	}
}

// assess fills in the sections that the form asks of this person, and signs it.
func (f *caseFile) assess(ctx context.Context, score int) error {
	worker, answers := f.worker(), assessmentAnswers(score)
	sheet, err := worker.BeginSheet(ctx, f.id, client.BeginSheetInput{Form: assessmentForm})
	if err != nil {
		return err
	}
	view, err := worker.GetSheet(ctx, f.id, sheet.ID)
	if err != nil {
		return err
	}
	var sections errgroup.Group // at once, so that they share one write to the disk
	for _, section := range view.Sections {
		in := client.SaveSectionInput{Values: answers[section.Key]}
		if in.Values == nil || len(section.Missing) == 0 && section.Key != "keberfungsian" {
			continue
		}
		var version uint64
		if section.Answer != nil {
			version = section.Answer.Version
		}
		sections.Go(func() error { return errOf(worker.SaveSection(ctx, f.id, sheet.ID, section.Key, version, in)) })
	}
	if err := sections.Wait(); err != nil {
		return fmt.Errorf("save a section: %w", err)
	}
	return errOf(worker.SignSheet(ctx, f.id, sheet.ID, client.SignSheetInput{Profession: "pekerja sosial"}))
}
