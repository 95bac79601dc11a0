package demo

import "slices"

// A demoTour is a story that a visitor plays in the browser. Texts are Indonesian, then English;
// {id} is a text of the pages.
type demoTour struct {
	Title [2]string
	Steps []tourStep
}

type tourStep struct {
	As      string // balai, login and page
	Who, Do [2]string
}

var demoTours = []demoTour{
	{[2]string{"Seseorang datang tanpa KTP", "Somebody comes without an identity card"}, []tourStep{
		{"SRK loket /loket", [2]string{"Jadilah petugas loket", "Be the counter"}, [2]string{
			"Mbah Karto, sekitar 72 tahun, tinggal sendiri. Tulis nama, umur, dan kebutuhannya, lalu tekan {ticket.register}.",
			"Mbah Karto is about 72 and lives alone. Write his name, age and need, and press {ticket.register}.",
		}},
		{"SRK kepala /", [2]string{"Jadilah kepala balai", "Be the head"}, [2]string{
			"Mbah Karto sudah ada di {today.title}, dengan usulan petugasnya. Tugaskan Ratna Kusuma dengan satu klik.",
			"He stands on {today.title} already, with a worker proposed. Give him to Ratna Kusuma by one click.",
		}},
		{"SRK peksos /", [2]string{"Jadilah Ratna, pekerja sosial", "Be Ratna, the social worker"}, [2]string{
			"Buka kasusnya dan tekan {next.open.rapid assessment}. Jawab bahwa nyawanya terancam, simpan, dan lihat kasusnya berubah.",
			"Open his case and press {next.open.rapid assessment}. Answer that his life is in danger, save, and see the case change.",
		}},
	}},
	{[2]string{"Suparti pindah ke Gowa", "Suparti moves to Gowa"}, []tourStep{
		{"SRK peksos /kasus", [2]string{"Jadilah pekerja sosial", "Be the social worker"}, [2]string{
			"Bekasi penuh. Buka Suparti, tekan {casefile.refer}, catat persetujuannya, lalu {prepared.ask}.",
			"Bekasi is full. Open Suparti, press {casefile.refer}, note that she agrees, and then {prepared.ask}.",
		}},
		{"SRK kepala /", [2]string{"Jadilah kepala di Surakarta", "Be the head at Surakarta"}, [2]string{
			"Di baris Suparti tekan {today.act.sign}, lalu {prepared.sign}.",
			"In Suparti's row press {today.act.sign}, and then {prepared.sign}.",
		}},
		{"GWA kepala /", [2]string{"Jadilah kepala di Gowa", "Be the head at Gowa"}, [2]string{
			"Di sini baru inisialnya yang tampil. Tekan {today.act.answer}, lalu {handoff.step.terima}. Setelah {today.act.travels}, seluruh berkasnya ada di Gowa.",
			"Here she is only an initial so far. Press {today.act.answer}, then {handoff.step.terima}. After {today.act.travels} her whole file is at Gowa.",
		}},
	}},
	{[2]string{"Keluarga mengajukan permohonan daring", "A family asks online"}, []tourStep{
		{"SRK - /minta", [2]string{"Jadilah anaknya", "Be the daughter"}, [2]string{
			"Ceritakan bahwa ibu Anda di Surakarta jatuh, lalu tekan {home.ask}. Catat kode yang muncul.",
			"Say that your mother in Surakarta has fallen, and press {home.ask}. Note the code that you get.",
		}},
		{"SRK loket /kotak", [2]string{"Jadilah petugas loket", "Be the counter"}, [2]string{
			"Permohonannya ada di {menu.inbox}. Buka, tulis jawaban, dan pilih waktu untuk datang.",
			"Her request is in the {menu.inbox}. Open it, write an answer, and choose a time to come.",
		}},
		{"SRK - /status", [2]string{"Jadilah anaknya lagi", "Be the daughter again"}, [2]string{
			"Kodenya membuka jawaban dan janji temu itu. Tidak perlu akun.",
			"Her code opens the answer and the appointment. She needs no account.",
		}},
	}},
	countryTour,
}

// lateTour needs the simulated year, whose last worker has reviewed no plan for four weeks.
var lateTour = demoTour{[2]string{"Prasetya sebulan di lapangan", "Prasetya is in the field for a month"}, []tourStep{
	{"SRK supervisor /kasus", [2]string{"Jadilah supervisor", "Be the supervisor"}, [2]string{
		"Prasetya Utama sudah empat pekan melayani di desa-desa. Buka daftar Lewat tenggat: sebagian besar adalah kasusnya.",
		"Prasetya Utama has worked in the villages for four weeks. Open the list Overdue: most of its cases are his.",
	}},
	{"SRK supervisor /kasus", [2]string{"Bantu dia", "Help him"}, [2]string{
		"Centang kasusnya dan tekan {batch.action.review}. Satu pertemuan meninjau semuanya.",
		"Tick his cases and press {batch.action.review}. One meeting reviews them all.",
	}},
}}

func (d *Cluster) tours() []demoTour {
	if d.State.Year {
		return append(slices.Clone(demoTours), lateTour)
	}
	return demoTours
}
