package workshop

import "serasi/node/domain"

// codeWords are what lists that are taken away call devices, steps, trades and results.
var codeWords = map[string]domain.Label{
	"alat_bantu_dengar": {ID: "Alat bantu dengar", EN: "Hearing aid"},
	"kaki_palsu":        {ID: "Kaki palsu", EN: "Prosthetic leg"},
	"kruk":              {ID: "Kruk", EN: "Crutches"},
	"kursi_roda":        {ID: "Kursi roda", EN: "Wheelchair"},
	"lainnya":           {ID: "Lainnya", EN: "Other"},
	"ortosis":           {ID: "Ortosis", EN: "Orthosis"},
	"tangan_palsu":      {ID: "Tangan palsu", EN: "Prosthetic arm"},
	"tongkat":           {ID: "Tongkat", EN: "Cane"},
	"walker":            {ID: "Walker", EN: "Walking frame"},
	"batal":             {ID: "Batal", EN: "Cancelled"},
	"dibuat":            {ID: "Dibuat", EN: "Made"},
	"dicoba":            {ID: "Dicoba", EN: "Fitted"},
	"diminta":           {ID: "Diminta", EN: "Asked for"},
	"diserahkan":        {ID: "Diserahkan", EN: "Handed over"},
	"diukur":            {ID: "Diukur", EN: "Measured"},
	"barista":           {ID: "Barista", EN: "Barista"},
	"elektronik":        {ID: "Elektronik", EN: "Electronics"},
	"kerajinan":         {ID: "Kerajinan", EN: "Handicraft"},
	"komputer":          {ID: "Komputer", EN: "Computers"},
	"menjahit":          {ID: "Menjahit", EN: "Sewing"},
	"otomotif":          {ID: "Otomotif", EN: "Motor mechanics"},
	"pertanian":         {ID: "Pertanian", EN: "Farming"},
	"pertukangan":       {ID: "Pertukangan", EN: "Carpentry"},
	"pijat":             {ID: "Pijat", EN: "Massage"},
	"tata_boga":         {ID: "Tata boga", EN: "Cooking"},
	"tata_rias":         {ID: "Tata rias", EN: "Hair and make-up"},
	"mengikuti":         {ID: "Mengikuti", EN: "Attending"},
	"lulus":             {ID: "Lulus", EN: "Completed"},
	"bekerja":           {ID: "Bekerja", EN: "Employed"},
	"usaha":             {ID: "Punya usaha", EN: "Self-employed"},
	"berhenti":          {ID: "Berhenti", EN: "Stopped"},
}

// inWords returns the code itself if it has no words: a later version may have sent it.
func inWords(code string, l domain.Language) string {
	if words, ok := codeWords[code]; ok {
		return words.In(l)
	}
	return code
}
