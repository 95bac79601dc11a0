package directory

import "serasi/node/domain"

// siteWords name the items of a site and their conditions in a table to take away.
var siteWords = map[string]domain.Label{
	"baik":               {ID: "Ada dan baik", EN: "In good order"},
	"perlu perbaikan":    {ID: "Perlu perbaikan", EN: "Needs repair"},
	"tidak ada":          {ID: "Tidak ada", EN: "Not there"},
	"air":                {ID: "Air bersih dan resapan", EN: "Clean water and drainage"},
	"asrama":             {ID: "Asrama", EN: "Houses"},
	"bengkel_kursi_roda": {ID: "Bengkel kursi roda", EN: "Wheelchair workshop"},
	"bengkel_ortosis":    {ID: "Bengkel ortosis dan prostesis", EN: "Orthotic and prosthetic workshop"},
	"energi":             {ID: "Lampu hemat energi", EN: "Energy-saving lights"},
	"instalasi_produksi": {ID: "Instalasi produksi", EN: "Production unit"},
	"juru_isyarat":       {ID: "Juru bahasa isyarat", EN: "Sign-language interpreter"},
	"klinik":             {ID: "Klinik", EN: "Clinic"},
	"parkir":             {ID: "Parkir disabilitas", EN: "Accessible parking"},
	"pegangan":           {ID: "Pegangan tangan", EN: "Handrails"},
	"ramp":               {ID: "Jalur landai", EN: "Ramp"},
	"revalidasi":         {ID: "Instalasi revalidasi", EN: "Rehabilitation ward"},
	"ruang_hijau":        {ID: "Ruang hijau", EN: "Green space"},
	"ruang_keterampilan": {ID: "Ruang keterampilan", EN: "Skills room"},
	"ruang_seni":         {ID: "Ruang seni dan olahraga", EN: "Arts and sports room"},
	"sampah":             {ID: "Pemilahan sampah", EN: "Sorting of waste"},
	"toilet":             {ID: "Toilet kursi roda", EN: "Wheelchair toilet"},
	"ubin_pemandu":       {ID: "Ubin pemandu", EN: "Guiding blocks"},
}
