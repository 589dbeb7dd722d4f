module consensus

go 1.27
