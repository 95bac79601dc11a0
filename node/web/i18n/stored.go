package i18n

import (
	"context"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/danger"
)

// storedPhrases are what the program itself writes into a file, where people write too. A file
// is Indonesian and travels, so the translation happens when it is shown. * is a name or a text.
var storedPhrases = [][2]string{
	{"Tidak dikenal", "Unknown"},
	{"Tidak dicatat", "Not recorded"},
	{"Informasi", "Information"},
	{"Loket", "Counter"},
	{"episode baru", "new episode"},
	{"formulir F1", "form F1"},
	{"*: formulir F1", "*: form F1"},
	{"impor", "import"},
	{"Harus segera diketahui: *", "Must be known at once: *"},
	{danger.ToCheck, "Check today: the need or the remarks may tell of a high risk"},
	{"Pesan dari *", "Message from *"},
	{"Beri tahu *: persetujuan berbagi data ditarik", "Tell *: the consent to share data was withdrawn"},
	{"menerima kembali PM yang dirujuk", "to take back the person who was referred"},
	{"Asesmen dan layanan untuk kebutuhan tersebut.", "Assessment and services for this need."},
	{"Kabar bahwa orangnya diterima, dilayani, dirujuk, atau selesai", "Updates that the person was accepted, served, referred, or has left"},
	{
		"Diubah di * sebelum balai itu tahu bahwa kasus sudah pindah. Periksa, lalu terapkan bila perlu.",
		"Changed at * before that balai knew that the case had moved. Check it, and apply it if needed.",
	},
}

// Stored translates those parts of a text's first line that are phrases of the program. The parts
// are those of Dotted. All other text stays as it is.
func Stored(ctx context.Context, text string) string {
	lang := Lang(ctx)
	line, _, _ := strings.Cut(text, "\n")
	parts := strings.Split(line, " · ")
	for i, part := range parts {
		part = nameStoredBalai(ctx, part)
		parts[i] = part
		if lang == domain.English {
			parts[i] = storedInEnglish(part)
		} else if current, reworded := currentWording[part]; reworded {
			parts[i] = lang.NameUnit(current)
		}
	}
	return strings.Join(parts, " · ") + text[len(line):]
}

func storedInEnglish(text string) string {
	for _, phrase := range slices.Concat(storedPhrases, phrasesOfFacts) {
		before, after, open := strings.Cut(phrase[0], "*")
		rest, begins := strings.CutPrefix(text, before)
		if middle, ends := strings.CutSuffix(rest, after); begins && ends && open == (middle != "") {
			return strings.Replace(phrase[1], "*", middle, 1)
		}
	}
	return text
}
