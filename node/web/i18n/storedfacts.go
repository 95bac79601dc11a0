package i18n

// phrasesOfFacts are the storedPhrases that follow from a death, a handover or joined records.
var phrasesOfFacts = [][2]string{
	{
		"Ada laporan kematian. Pastikan, lalu catat bila ia sendiri yang meninggal",
		"A death was reported. Make sure, and record it if it is this person who died",
	},
	{
		"Pastikan siapa yang kini mengurus orang-orang yang bergantung padanya",
		"Make sure who looks after those who depended on this person",
	},
	{
		"Beri tahu balai tempat ia pernah dipindahkan bahwa ia meninggal dunia",
		"Tell the balai to which this person was handed over that they have died",
	},
	{
		"Isi berkas sebelum entri yang salah input tidak tersimpan. Periksa tahap, tempat tidur, dan tugasnya",
		"The state before the entry in error is unknown. Check stage, bed and tasks",
	},
	{
		"Tempat tidurnya yang dulu tidak dapat dikembalikan. Periksa di mana PM tidur",
		"The earlier bed could not be given back. Check where the person sleeps",
	},
	{
		"Catatan kematiannya ditarik. Periksa tempat tidur, usulan, janji temu, dan rujukannya",
		"The death was taken back. Check bed, proposals, appointments and referrals",
	},
	{
		"Ia tercatat di dua tempat tidur, dan yang di kasus ini dikosongkan. Periksa di mana ia tidur",
		"This person had two beds, and that of this case was freed. Check where they sleep",
	},
	{
		"Di kasus lain PM tercatat sedang tidak di balai, jadi di kasus ini juga. Catat bila PM sudah kembali",
		"Another case has this person as away, so this one does too. Record it if they are back",
	},
	{
		"PM tercatat pergi, dan bertempat tidur di kasus lain. Catat kembalinya, atau kabari wisma tanpa membuka kasus ini",
		"This person is away, and has a bed in another case. Record the return, or tell the dormitory without revealing this case",
	},
	{
		"Orang ini juga punya kasus *. Tentukan mana yang dilanjutkan, lalu tutup yang lain",
		"This person also has case *. Decide which goes on, and close the other",
	},
	{
		"PM dilayani di kasus lain. Sampaikan alergi, peringatan, dan larangan kontak tanpa membuka kasus rahasia ini",
		"This person is served in another case. Pass on allergies, warnings and bans on contact without revealing this case",
	},
	{
		"PM dipindahkan lewat kasus lain. Sampaikan alergi, peringatan, dan larangan kontak tanpa membuka kasus rahasia ini",
		"This person was handed over in another case. Pass on allergies, warnings and bans on contact without revealing this case",
	},
	{
		"Impor mungkin mendaftarkan orang ini dua kali. Bandingkan dengan kasus *, lalu putuskan apakah orangnya sama.",
		"An import may have registered this person twice. Compare with case *, and decide whether it is the same person.",
	},
	{
		"Impor mungkin mendaftarkan orang ini dua kali. Minta pemegang semua izin rahasia memeriksa kemungkinan ganda.",
		"An import may have registered this person twice. Ask somebody with all grants to check the possible duplicates.",
	},
	{
		"Impor mungkin mendaftarkan orang ini dua kali, dan kasus yang lain tidak dirahasiakan. " +
			"Bandingkan hari ini, dan gabungkan bila orangnya sama: *",
		"An import may have registered this person twice, and the other case is not confidential. " +
			"Compare them today, and join them if it is the same person: *",
	},
	{"di luar balai", "outside the balai"},
	{"Peringatan dari mitra diakhiri: *", "A warning from a partner was ended: *"},
	{"Peringatan dari kasus lain diakhiri: *", "A warning from another case was ended: *"},
	{"Rencana dikembalikan: *", "The plan was sent back: *"},
	{"Asesmen dikembalikan: *", "The assessment was sent back: *"},
	{"Terminasi dikembalikan: *", "The closure was sent back: *"},
	{"Tindak lanjut sesudah terminasi, hubungi *", "Follow-up after closing, contact *"},
	{"Dibatalkan: meninggal dunia", "Cancelled: the person has died"},
	{"Penerima meninggal dunia", "The person has died"},
	{"Orang yang sama sudah terdaftar di kursus ini", "The same person is enrolled in this course already"},
	{"Meninggal dunia pada *", "Died on *"},
	{"Catatan kematian ditarik: *", "The death was taken back: *"},
	{
		"Walinya meninggal dunia. Pastikan siapa yang mengurusnya sekarang",
		"Their guardian has died. Make sure who looks after them now",
	},
	{
		"Walinya pindah ke balai lain. Pastikan siapa yang mengurusnya, dan bagaimana mereka tetap berhubungan",
		"Their guardian has moved to another balai. Make sure who looks after them, and how they keep in touch",
	},
	{
		"Orang tuanya meninggal dunia. Pastikan siapa yang mengurusnya sekarang",
		"Their parent has died. Make sure who looks after them now",
	},
	{
		"Orang tuanya pindah ke balai lain. Pastikan siapa yang mengurusnya, dan bagaimana mereka tetap berhubungan",
		"Their parent has moved to another balai. Make sure who looks after them, and how they keep in touch",
	},
	{
		"Kakek atau neneknya meninggal dunia. Pastikan siapa yang mengurusnya sekarang",
		"Their grandparent has died. Make sure who looks after them now",
	},
	{
		"Kakek atau neneknya pindah ke balai lain. Pastikan siapa yang mengurusnya, dan bagaimana mereka tetap berhubungan",
		"Their grandparent has moved to another balai. Make sure who looks after them, and how they keep in touch",
	},
	{
		"Suami atau istrinya meninggal dunia. Pastikan siapa yang mengurusnya sekarang",
		"Their spouse has died. Make sure who looks after them now",
	},
	{
		"Suami atau istrinya pindah ke balai lain. Pastikan siapa yang mengurusnya, dan bagaimana mereka tetap berhubungan",
		"Their spouse has moved to another balai. Make sure who looks after them, and how they keep in touch",
	},
	{
		"Kepala keluarganya meninggal dunia. Pastikan siapa yang mengurusnya sekarang",
		"The head of their household has died. Make sure who looks after them now",
	},
	{
		"Kepala keluarganya pindah ke balai lain. Pastikan siapa yang mengurusnya, dan bagaimana mereka tetap berhubungan",
		"The head of their household has moved to another balai. Make sure who looks after them, and how they keep in touch",
	},
}
