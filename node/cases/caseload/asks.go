package caseload

// What a fact leaves for people to do is a task of the lead, written by the node. The words go into
// the file, which is Indonesian, and name nobody: every reader of the case reads them.
const (
	askToConfirm    = "Ada laporan kematian. Pastikan, lalu catat bila ia sendiri yang meninggal"
	askToTellBalai  = "Beri tahu balai tempat ia pernah dipindahkan bahwa ia meninggal dunia" // only earlier releases wrote it
	askAfterUnknown = "Isi berkas sebelum entri yang salah input tidak tersimpan. Periksa tahap, tempat tidur, dan tugasnya"
	askForBed       = "Tempat tidurnya yang dulu tidak dapat dikembalikan. Periksa di mana PM tidur"
	askAfterMistake = "Catatan kematiannya ditarik. Periksa tempat tidur, usulan, janji temu, dan rujukannya"
	askWhereSleeps  = "Ia tercatat di dua tempat tidur, dan yang di kasus ini dikosongkan. Periksa di mana ia tidur"
	askIfBack       = "Di kasus lain PM tercatat sedang tidak di balai, jadi di kasus ini juga. Catat bila PM sudah kembali"
	askWhichGoesOn  = "Orang ini juga punya kasus %s. Tentukan mana yang dilanjutkan, lalu tutup yang lain"

	askToPassOnHere    = "PM dilayani di kasus lain. Sampaikan alergi, peringatan, dan larangan kontak tanpa membuka kasus rahasia ini"
	askToPassOnAbsence = "PM tercatat pergi, dan bertempat tidur di kasus lain. Catat kembalinya, atau kabari wisma tanpa membuka kasus ini"
	askToPassOnThere   = "PM dipindahkan lewat kasus lain. Sampaikan alergi, peringatan, dan larangan kontak tanpa membuka kasus rahasia ini"
)
